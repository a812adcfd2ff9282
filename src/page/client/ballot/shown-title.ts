import { amendmentName } from '../../../meeting/parts/agenda/standing/names.ts'
import { titleOf } from '../../../meeting/parts/agenda/standing/wording.ts'
import type { Item } from '../live/assembly/items.ts'
import { t } from './texts.ts'

/** An item's title for its readers. An amendment may be shown by its paragraphs and its mover instead. */
export const shownTitle = (item: Item): string =>
  item.places ? amendmentName(item.places, item.mover, t) : titleOf(item)
