// What organisers have changed about the voters, in the minutes' words.

import { lookBackDays, type MinutesFacts, type SignInFacts } from '../../minutes/facts.ts'
import type { MinutesTexts } from './wording.ts'

const namedAccounts = 50

function signInLines(facts: SignInFacts, t: MinutesTexts): string[] {
  const { provider, fetched, unmailed, changes, changedAccounts, connected, organisers } = facts
  const n = changedAccounts.length
  const someOf = (names: string[]): string =>
    names.slice(0, namedAccounts).join(', ') + (names.length > namedAccounts ? ', …' : '')
  return [
    t('circumstances.signIn', { provider, n: fetched }),
    ...(unmailed > 0 ? [t('circumstances.signInAlone', { n: unmailed })] : []),
    ...changes.map(({ issuer, isRemoval }) =>
      t(isRemoval ? 'circumstances.providerRemoved' : 'circumstances.providerChanged', { provider: issuer }),
    ),
    ...(n > 0
      ? [t('circumstances.accounts', { n, names: someOf(changedAccounts), days: lookBackDays })]
      : []),
    ...(connected
      ? [
          t('circumstances.connected', {
            n: connected.count,
            named: connected.names.length,
            names: someOf(connected.names),
            days: lookBackDays,
          }),
        ]
      : []),
    ...organisers.map((one) => t('circumstances.organiserAccount', one)),
  ]
}

/** What could have changed the result is `weighty`. The `ordinary` upkeep goes into an annex. */
export function circumstanceLines(
  { circumstances = {} }: MinutesFacts,
  t: MinutesTexts,
): Record<'weighty' | 'ordinary', string[]> {
  const {
    returned = [],
    issuers = [],
    namesakes = [],
    formerBoard = [],
    minuteTakers = [],
    renamed = [],
    atOrganisers = 0,
    organisersAddresses = 0,
    mailRemovals,
    untold = 0,
  } = circumstances
  const counted = (
    name:
      | 'reopened'
      | 'uninvited'
      | 'unreached'
      | 'unselected'
      | 'readdressed'
      | 'atOrganisers'
      | 'admitted'
      | 'excluded'
      | 'relisted'
      | 'reweighed'
      | 'mailChanges',
  ): string[] => {
    const n = circumstances[name]
    return n ? [t(`circumstances.${name}`, { n, days: lookBackDays })] : []
  }
  const issued = (isReplaced: boolean): string[] =>
    issuers.flatMap((one) =>
      one.isReplaced === isReplaced
        ? t(isReplaced ? 'circumstances.relinked' : 'circumstances.issued', { name: one.name, by: one.by })
        : [],
    )
  // An organiser who is a member has one vote at their own address.
  const isCrowded = atOrganisers > organisersAddresses || circumstances.readdressed !== undefined
  return {
    weighty: [
      ...minuteTakers.map((one) => t('circumstances.minuteTaker', one)),
      ...counted('reopened'),
      ...counted('uninvited'),
      ...counted('unreached'),
      ...(returned.length > 0 ? [t('circumstances.returned', { names: t.list(returned) })] : []),
      ...(formerBoard.length > 0
        ? [t('circumstances.formerBoard', { names: t.list(formerBoard), days: lookBackDays })]
        : []),
      ...counted('readdressed'),
      ...(circumstances.signIn ? signInLines(circumstances.signIn, t) : []),
      ...(isCrowded ? counted('atOrganisers') : []),
      ...issued(true),
      ...issuers
        .filter(({ name }) => namesakes.includes(name))
        .map(({ name, by }) => t('circumstances.namesake', { name, by })),
      ...(mailRemovals ? [t('circumstances.mailRemoved', { n: untold })] : []),
    ],
    ordinary: [
      ...renamed.map((one) => t('circumstances.renamed', one)),
      ...counted('unselected'),
      ...counted('admitted'),
      ...counted('excluded'),
      ...counted('relisted'),
      ...counted('reweighed'),
      ...(isCrowded ? [] : counted('atOrganisers')),
      ...counted('mailChanges'),
      ...issued(false),
    ],
  }
}
