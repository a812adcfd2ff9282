import type { JSX } from 'preact'
import type { Details } from '../../live/assembly/protocol.ts'
import { List } from '../choice-fields.tsx'
import { TextField } from '../rules/fields.tsx'
import { Panel, type PanelProps } from './panel.tsx'
import { t } from '../rules/texts.ts'
import { reconcile, type ShownField } from '../../kit/reconcile.tsx'
import { withBase } from '../../../../hub/base-stamps.ts'
import { useDraft } from '../../kit/drafts/use-draft.ts'
import { formName } from '../unsaved/form-names.ts'
import { useMeetingDrafts } from '../unsaved/meeting-drafts.ts'
import { useSendDraft } from '../unsaved/send-draft.tsx'

type Typed = 'association' | 'kind' | 'place' | 'timezone' | 'call' | 'register'

/** What the head of the minutes says about the meeting. */
export function DetailsPanel({ state, onClose }: PanelProps): JSX.Element {
  const { details, assembly } = state
  const draft = useDraft(useMeetingDrafts(), formName('details'), details, (typed) => [
    typed.association,
    typed.kind,
    typed.place,
    typed.call,
    typed.register,
  ])
  // Only what was touched is sent, so that it overwrites nothing that an organiser has changed meanwhile.
  const { changed, seen, change } = draft
  const { send, isBusy } = useSendDraft(state, draft, onClose)
  const theirs = (name: Typed): ShownField => [t(`details.${name}`), details[name]]
  const store = async (): Promise<void> => {
    const merged = await reconcile(seen, changed as Partial<Pick<Details, Typed>>, details, {
      association: theirs('association'),
      kind: theirs('kind'),
      place: theirs('place'),
      timezone: theirs('timezone'),
      call: theirs('call'),
      register: theirs('register'),
    })
    if (merged) send({ type: 'details', ...withBase(merged, details) })
  }
  const shown = {
    ...details,
    association: details.association || (assembly?.rules.association ?? ''),
    ...changed,
  }
  const field = (name: Typed) => ({
    label: t(`details.${name}`),
    value: shown[name] ?? '',
    onChange: (value: string) => change({ [name]: value }),
  })
  const here = new Intl.DateTimeFormat().resolvedOptions().timeZone
  const zones = new Set([
    here,
    ...(details.timezone ? [details.timezone] : []),
    ...Intl.supportedValuesOf('timeZone'),
  ])
  return (
    <Panel
      title={t('details')}
      draft={draft}
      onClose={onClose}
      save={{
        label: t('details.save'),
        disabled: isBusy,
        onPress: () => void store(),
      }}
    >
      <p class="hint">{t('details.more')}</p>
      <TextField {...field('association')} isFirst />
      <div class="prepare-columns">
        <TextField {...field('kind')} suggestions={[t('details.annual'), t('details.extraordinary')]} />
        <TextField {...field('place')} />
        <List
          {...field('timezone')}
          options={[
            ['', t('details.serverZone', { zone: state.clock.zone.name })],
            ...Array.from(zones, (zone) => [zone, zone.replaceAll('_', ' ')] as const),
          ]}
        />
        <TextField
          {...field('call')}
          type="url"
          pattern="[Hh][Tt][Tt][Pp][Ss]?://.+"
          placeholder="https://"
          limit={2000}
        />
        <TextField {...field('register')} />
      </div>
    </Panel>
  )
}
