import type { JSX } from 'preact'
import { pagePath } from '../../live/addresses.ts'
import { t } from '../../forms/rules/texts.ts'

/** The two pages to print. Their addresses have no key, since a browser prints the address too. */
export const GuideLinks = (): JSX.Element => (
  <>
    {(['chair', 'member'] as const).map((reader) => (
      <a key={reader} href={pagePath.replace(/[^/]+$/, `${reader}-guide`)} target="_blank" rel="noopener">
        {t(`guide.${reader}`)}
      </a>
    ))}
  </>
)
