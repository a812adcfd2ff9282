import type { JSX } from 'preact'
import { useState } from 'preact/hooks'
import { codeFrom, codeText } from '../../../../edge/tokens/typed-code.ts'
import { codeLength, keyOf } from '../../live/booth-code.ts'
import { useGive, useSend } from '../../live/send.ts'
import type { State } from '../../live/state.ts'
import { Link, MainButton } from '../../ballot/step.tsx'
import { labelOf } from './label.ts'
import { t } from './texts.ts'
import { useTools } from '../../live/hooks.ts'

/** Whether the running vote is one that is cast at the booth. */
export const isForBooth = ({ poll, hall }: State): boolean =>
  hall.booth !== undefined && poll?.kind !== undefined && !poll.manner

/** Who is at the booth, and who has yet to come. */
export function BoothQueue({ state }: { state: State }): JSX.Element | null {
  const give = useGive(state)
  const { at = null, waiting = [] } = state.hall.booth ?? {}
  const { client } = useTools()
  const warned = state.refusals.findLast(({ code }) => code === 'boothHasVoted')
  const insist = warned?.command?.type === 'openbooth' && give({ ...warned.command, anyway: true })
  if (!isForBooth(state) || (!at && !insist && waiting.length === 0)) return null
  return (
    <ul class="rows hall-rows hall-booth" aria-label={t('booth.title')}>
      {at && (
        <li class="spread">
          <b dir="auto">{t('booth.at', { name: labelOf(state, at) })}</b>
          <MainButton
            look="quiet"
            label={t('booth.close')}
            onPress={give({ type: 'closebooth', user: at.id })}
          />
        </li>
      )}
      {insist && !at && (
        <li class="spread">
          <bdi>{warned.values?.['name']}</bdi>
          <MainButton
            look="slim"
            label={t('booth.openAnyway')}
            onPress={() => {
              client.dismissRefusal(warned.key)
              insist()
            }}
          />
        </li>
      )}
      {waiting.map((one) => (
        <li key={one.id} class="spread">
          <bdi>{labelOf(state, one)}</bdi>
          <MainButton
            look="slim"
            label={t('booth.open')}
            onPress={at ? null : give({ type: 'openbooth', user: one.id })}
          />
        </li>
      ))}
    </ul>
  )
}

/** Makes the code that turns a device into the booth. The server keeps only its hash, so it is shown just once. */
export function BoothSetUp({ state }: { state: State }): JSX.Element {
  const [code, setCode] = useState('')
  const [step, go] = useState<'closed' | 'asking' | 'shown'>('closed')
  const { send, isBusy } = useSend(state, () => go('shown'))
  const make = (): void => {
    const next = codeFrom(crypto.getRandomValues(new Uint8Array(codeLength)))
    setCode(next)
    if (!isBusy) send({ type: 'setbooth', key: keyOf(next) })
  }
  const isSetUp = state.hall.booth !== undefined
  if (step === 'closed')
    return (
      <p class="step-links">
        <Link onPress={() => go('asking')}>{t(isSetUp ? 'booth.anew' : 'booth.setUp')}</Link>
      </p>
    )
  return (
    <div class="hall-set-up" role="group" aria-label={t('booth.title')}>
      {step === 'asking' ? (
        <p>{t(isSetUp ? 'booth.aboutAnew' : 'booth.about')}</p>
      ) : (
        <>
          <p>{t('booth.address')}</p>
          <code>{`${location.origin}${location.pathname.replace(/[^/]+\/*$/, '')}booth`}</code>
          <p>{t('booth.code')}</p>
          <code>{codeText(code)}</code>
        </>
      )}
      <p class="row">
        {step === 'asking' && (
          <MainButton look="slim" label={t('booth.make')} onPress={isBusy ? null : make} />
        )}
        <MainButton
          look="quiet"
          label={t(step === 'asking' ? 'count.cancel' : 'booth.hide')}
          onPress={() => go('closed')}
        />
      </p>
    </div>
  )
}
