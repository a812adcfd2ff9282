import type { LongPresetName } from '../../../../meeting/long/presets.ts'
import { common, useBoardName } from '../hooks.ts'
import { presetText } from './texts.ts'

/** Returns a function that names a preset, with the association's own name for its board. */
export function usePresetTitle(): (preset: LongPresetName) => string {
  const name = useBoardName()
  return (preset) =>
    preset === 'board' && name !== null ? common('new.board.named', { name }) : presetText(preset)
}
