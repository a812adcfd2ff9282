import { flag, flagTable, onOff, Reason, secretContents, UsageError } from '../config/flag.ts'

/** The provider by which people sign in. `url` is its issuer, or the address of GitHub. */
export type ProviderConfig = Readonly<{
  type: 'oidc' | 'github'
  url: string
  /** Names it in the database and in the minutes. */
  issuer: string
  client: string
  secret: string
  label: string
  claim: string
  /** Whether a verified address finds a member who has no account in the list. */
  matchesAddresses: boolean
  /** Whether organisers have no other way in. */
  isOnlyWay: boolean
}>

export const publicGithub = 'https://github.com'

function parseProviderUrl(text: string): string {
  const { protocol, hostname, username, password, search, hash, pathname } = new URL(text)
  const isLocal = /^(?:localhost|127(?:\.\d+){3}|\[::1\])$/.test(hostname)
  if (protocol !== 'https:' && !(protocol === 'http:' && isLocal))
    throw new Reason('only a provider on this machine may do without https')
  if (username || password || search || hash || pathname.includes('/.well-known/'))
    throw new Reason('give the address without a password, a query or /.well-known/')
  if (hostname === 'login.microsoftonline.com' && !/^\/[\da-f-]{36}\//i.test(pathname))
    throw new Reason("give the issuer with your tenant's id, or any tenant could sign in")
  return text
}

const shortText = {
  default: '',
  takes: 'one line of at most 200 characters',
  parse(text: string): string {
    if (text.length > 200 || /\p{Cc}/u.test(text)) throw new Error('no such line')
    return text.trim()
  },
}

export const providerFlags = flagTable(
  {
    signin: flag({
      value: 'URL',
      default: '',
      takes: 'github, or the https URL of an OpenID Connect issuer',
      help: 'let people sign in at this OpenID Connect issuer, or github',
      meaning:
        'Lets members and organisers [sign in](../operator/sign-in.md) at this OpenID Connect issuer, or at `github`',
      parse: (text) => (text === '' || text === 'github' ? text : parseProviderUrl(text)),
    }),
    'signin-client': flag({
      ...shortText,
      value: 'ID',
      help: "Plenum's client id at that provider",
      meaning: "Plenum's client id at that provider",
    }),
    'signin-secret': flag({
      ...secretContents,
      takes: 'a file with the client secret',
      help: 'file with the client secret',
      meaning: 'File with the client secret',
    }),
    'signin-label': flag({
      ...shortText,
      value: 'NAME',
      help: "the provider's name on buttons",
      meaning: "The provider's name on buttons; by default GitHub, or the issuer's host",
    }),
    'signin-claim': flag({
      ...shortText,
      value: 'NAME',
      default: 'sub',
      help: "the claim that has a person's account",
      meaning: "The claim that has a person's account. Users must not be able to edit it",
    }),
    'signin-github': flag({
      value: 'URL',
      default: publicGithub,
      takes: 'the https URL of a GitHub Enterprise server',
      help: 'the address of GitHub',
      meaning: 'The address of GitHub, for GitHub Enterprise Server',
      parse: (text) => new URL(parseProviderUrl(text)).origin,
    }),
    'signin-no-email': flag({
      ...onOff,
      help: 'never find a member by an e-mail address',
      meaning:
        'Never finds a member by an e-mail address. Set it if the provider calls addresses verified that nobody has confirmed',
    }),
    'signin-only': flag({
      ...onOff,
      help: 'organisers must sign in at the provider',
      meaning:
        'Organisers must sign in at the provider. A link from `plenum organiser` still works for an hour',
    }),
  },
  (values): ProviderConfig | null => {
    const { signin, 'signin-client': client, 'signin-claim': claim, 'signin-only': isOnlyWay } = values
    const secret = values['signin-secret']?.trim()
    if (signin === '' && isOnlyWay) throw new UsageError('-signin-only needs -signin')
    if (signin === '') return null
    if (!client || !secret || !claim)
      throw new UsageError('-signin needs -signin-client, -signin-secret and a claim')
    const isGithub = signin === 'github'
    if (isGithub && claim !== 'sub')
      throw new UsageError('-signin github takes no -signin-claim: accounts are its user names or ids')
    const url = isGithub ? values['signin-github'] : signin
    const label = values['signin-label'] || (isGithub ? 'GitHub' : new URL(url).hostname)
    return {
      type: isGithub ? 'github' : 'oidc',
      url,
      issuer: url.replace(/\/$/, ''),
      client,
      secret,
      label,
      claim,
      matchesAddresses: !values['signin-no-email'],
      isOnlyWay,
    }
  },
)
