import type { JSX } from 'preact'
import type { Touched } from '../../../association/data.ts'
import { t } from './texts.ts'

/** Warns of what an import does to links that have gone out, to chairs, and to nominees. */
export function TouchedLinks({ touched }: { touched: readonly Touched[] }): JSX.Element {
  return (
    <>
      {touched.map(({ meeting, suspended, replaced, reweighed, chairs, nominees }, at) => (
        <p key={at} class="caution" role="status">
          <b>
            <bdi>{meeting}</bdi>
          </b>
          <br />
          {[
            chairs.length > 0 && t('touched.chairs', { names: t.list(chairs) }),
            nominees && t('touched.nominees', { names: t.list(nominees) }),
            suspended > 0 && t('touched.suspended', { n: suspended }),
            replaced > 0 && t('touched.replaced', { n: replaced }),
            reweighed && `${t('touched.reweighed', { n: reweighed })} ${t('sharesTell')}`,
          ]
            .filter(Boolean)
            .join(' ')}
        </p>
      ))}
    </>
  )
}
