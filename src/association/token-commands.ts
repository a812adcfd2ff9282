import { onOff, UsageError } from '../config/flag.ts'
import { printable } from '../edge/text/printable.ts'
import { commandLine } from '../secretariat/activity/record.ts'
import { performAct } from './activity/tell.ts'
import { onOwnDatabase } from './own-command.ts'
import type { TokenData } from './tokens/data.ts'
import { actOfNewToken, createToken, listTokens, type NewToken, revokeToken } from './tokens/store.ts'

type TokenRequest = NewToken & Readonly<{ revokes: boolean }>

export const tokenCommand = onOwnDatabase<TokenRequest>({
  name: 'token',
  args: 'NAME',
  help: 'print a new token for /api/v1',
  manual:
    'Prints a new token with which a program calls /api/v1. It is not shown again. It only reads, unless -write is given. With -revoke the token of this name stops working. The organisers are told of both.',
  flags: {
    write: { ...onOff, help: 'the token may also change the members and send votes' },
    members: { ...onOff, help: 'the token also reads the members, with their addresses' },
    groups: {
      ...onOff,
      help: 'the token also reads the meetings and decisions of groups, such as the board',
    },
    'no-groups': { ...onOff, help: 'the token reads none of those, as by default' },
    revoke: { ...onOff, help: 'end the token of this name' },
  },
  parse(words, flags) {
    const asked = {
      name: words.join(' ').trim(),
      mayWrite: flags['write'] === true,
      readsGroups: flags['groups'] === true && flags['no-groups'] !== true,
      readsMembers: flags['members'] === true,
      revokes: flags['revoke'] === true,
    }
    if (asked.name === '' || (asked.mayWrite && asked.revokes))
      throw new UsageError('token takes a NAME, and perhaps either -write or -revoke')
    return asked
  },
  async run(sql, asked) {
    if (asked.revokes) {
      const id = (await listTokens(sql)).find(({ name }) => name === asked.name)?.id ?? null
      await sql.begin((tx) =>
        performAct(tx, { actor: commandLine, act: 'tokenRevoked' }, () => revokeToken(tx, id)),
      )
      return { text: 'the token is revoked', ok: true }
    }
    const entry = { actor: commandLine, act: actOfNewToken(asked) }
    return {
      aside: `This token ${asked.mayWrite ? 'reads and writes' : 'only reads'}. It is not shown again:`,
      text: await sql.begin((tx) => performAct(tx, entry, () => createToken(tx, asked, null))),
      ok: true,
    }
  },
})

function tokenLine({ name, mayWrite, readsGroups, readsMembers, maker, usedAt }: TokenData): string {
  const used = usedAt === null ? 'never used' : `last used ${new Date(usedAt).toISOString()}`
  return [
    name,
    mayWrite ? 'writes' : 'reads',
    `made by ${maker === null ? 'the operator' : printable(maker)}`,
    used,
    ...(readsGroups ? ['with groups'] : []),
    ...(readsMembers ? ['with members'] : []),
  ].join('\t')
}

export const tokensCommand = onOwnDatabase({
  name: 'tokens',
  args: '',
  help: 'list the tokens',
  manual:
    'Lists the tokens for /api/v1: the name of each, whether it writes, who made it, and when it was last used.',
  run: async (sql) => ({
    text: (await listTokens(sql)).map(tokenLine).join('\n') || 'there are no tokens',
    ok: true,
  }),
})
