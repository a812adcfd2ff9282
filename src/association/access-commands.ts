import { UsageError } from '../config/flag.ts'
import { printable } from '../edge/text/printable.ts'
import { commandLine } from '../secretariat/activity/record.ts'
import { performAct } from './activity/tell.ts'
import { initialise } from './init.ts'
import { firstOrganiser, linkByCommand, listOrganisers, organiserLink } from './organisers.ts'
import { type AssociationCommand, onOwnDatabase } from './own-command.ts'
import { baseUrl } from './settings.ts'
import { listTokens } from './tokens/store.ts'

export const initCommand: AssociationCommand = {
  name: 'init',
  args: '',
  help: "make an empty database Plenum's own",
  manual:
    "Makes an empty database Plenum's own, for an association without pgeu-system, and prints the organiser's link. It refuses a site's database, and changes nothing in one that is Plenum's already. The link begins with -publicurl, or else the first -origin.",
  async run(sql, _input, { config, migrate }) {
    const secret = await initialise(sql, migrate)
    if (secret === null)
      return { text: `this database is Plenum's own already; "plenum organiser" prints a new link`, ok: true }
    return {
      aside:
        "The database is Plenum's own. Start the server, and open the organiser's link. Keep it to yourself:",
      text: organiserLink(await baseUrl(sql, config), secret),
      ok: true,
    }
  },
}

export const organiserCommand = onOwnDatabase<string>({
  name: 'organiser',
  args: '[NAME]',
  help: 'print a new link for an organiser',
  manual:
    'Prints a new link for the organiser of this name, who is added if there is none; without a name, for the first organiser. Their former link stops working, they are signed out everywhere, and the tokens that they made are revoked.',
  parse(words) {
    const name = words.join(' ').trim()
    if (name.length > 100 || /\p{Cc}/u.test(name))
      throw new UsageError('organiser takes a NAME of at most 100 characters, on one line')
    return name
  },
  async run(sql, asked, { config }) {
    const known = await listOrganisers(sql)
    const name = asked || (known[0]?.name ?? firstOrganiser)
    const isKnown = known.some((one) => one.name === name)
    const entry = { actor: commandLine, act: isKnown ? 'organiserRelinked' : 'organiserAdded' } as const
    const revoked = (await listTokens(sql))
      .filter(({ maker }) => maker === name)
      .map((token) => `The token "${token.name}" is revoked: its program needs a new one.\n`)
    const secret = await sql.begin((tx) => performAct(tx, entry, () => linkByCommand(tx, name)))
    return {
      aside: isKnown
        ? `${revoked.join('')}A new link for ${printable(name)}; the former one has ended:`
        : `The link for ${printable(name)}, a new organiser:`,
      text: organiserLink(await baseUrl(sql, config), secret),
      ok: true,
    }
  },
})
