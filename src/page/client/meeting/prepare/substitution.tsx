import type { JSX } from 'preact'
import { useState } from 'preact/hooks'
import { BoxAhead } from '../../forms/box-ahead.tsx'
import type { Named } from '../../forms/member-picker.tsx'
import { ChosenMember } from '../../forms/prepare/chosen-member.tsx'
import { t } from '../../forms/rules/texts.ts'
import { deskRefusalText } from '../../forms/terms/refusals.ts'
import { AskDialog } from '../../kit/dialog.tsx'
import { useTools } from '../../live/hooks.ts'
import { useSend } from '../../live/send.ts'
import type { State } from '../../live/state.ts'

/** Gives a delegate's place to a substitute. The server says first what would end with that. */
export function Substitution({ state }: { state: State }): JSX.Element {
  const { client } = useTools()
  const [delegate, chooseDelegate] = useState<Named | null>(null)
  const [substitute, chooseSubstitute] = useState<Named | null>(null)
  const [said, say] = useState('')
  const names = { name: substitute?.name ?? '', delegate: delegate?.name ?? '' }
  const { send, isBusy } = useSend(state, () => {
    say(t('substitute.done', names))
    chooseDelegate(null)
    chooseSubstitute(null)
  })
  const asked = state.refusals.find(({ code }) => code === 'substitutionAffects')

  function seat(confirmed: boolean): void {
    say('')
    if (delegate && substitute)
      send({ type: 'roll', user: substitute.id, entitled: true, replaces: delegate.id, confirmed })
  }

  return (
    <form
      class="prepare-body"
      aria-label={t('substitute')}
      onSubmit={(event) => {
        event.preventDefault()
        if (!isBusy) seat(false)
      }}
    >
      <h3>{t('substitute')}</h3>
      <ChosenMember
        state={state}
        label={t('substitute.leaves')}
        chosen={delegate}
        onChoose={chooseDelegate}
      />
      <ChosenMember
        state={state}
        label={t('substitute.comes')}
        chosen={substitute}
        but={[delegate?.id ?? null]}
        onChoose={chooseSubstitute}
      />
      <button aria-disabled={!delegate || !substitute || isBusy}>{t('substitute.do')}</button>
      <p role="status">{said}</p>
      {asked && delegate && substitute && (
        <AskDialog
          key={asked.key}
          title={t('substitute.ask', names)}
          yes={t('substitute.do')}
          no={t('cancel')}
          onYes={() => seat(true)}
          onClose={() => client.dismissRefusal(asked.key)}
        >
          <p>{deskRefusalText(asked)}</p>
          {!asked.values?.['isHandedBack'] && <BoxAhead lead="box.displaced" when="close" />}
        </AskDialog>
      )}
    </form>
  )
}
