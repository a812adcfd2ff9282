// runner: deno
// oidc-provider shares its author with Plenum's client. Glewlwyd is independent of both.
import assert from 'node:assert/strict'
import { execFileSync } from 'node:child_process'
import { createPublicKey } from 'node:crypto'
import { existsSync, readdirSync, readFileSync, writeFileSync } from 'node:fs'
import { join } from 'node:path'
import { test } from 'node:test'
import { openAssociation } from '../support/association.ts'
import { type Broker, hasProgram, startBroker } from '../support/broker.ts'
import { client, clientFlags, newSigningKey } from '../support/providers.ts'
import { runPlenum } from '../support/server.ts'
import { assertRefused, headingOf, Surfer } from '../support/sign-in.ts'

/** The folder into which .ci/run unpacks Debian's packages. */
const root = process.env['PLENUM_GLEWLWYD'] ?? '/'
const command = join(root, 'usr/bin/glewlwyd')
const skip = !(existsSync(command) && hasProgram('sqlite3')) && 'no glewlwyd here'

const startGlewlwyd = (): Promise<Broker> =>
  startBroker({
    command,
    startMs: 60_000,
    prepare({ folder, port }) {
      const libraries = join(root, 'usr/lib')
      execFileSync('sqlite3', [join(folder, 'db')], {
        input: readFileSync(join(root, 'usr/share/dbconfig-common/data/glewlwyd/install/sqlite3')),
      })
      const settings = `port=${port}
        bind_address="127.0.0.1"
        external_url="http://localhost:${port}"
        api_prefix="api"
        login_url="login.html"
        log_mode="console"
        cookie_secure=0
        admin_scope="g_admin"
        profile_scope="g_profile"
        hash_algorithm="SHA512"
        user_module_path="${libraries}/glewlwyd/user"
        client_module_path="${libraries}/glewlwyd/client"
        user_auth_scheme_module_path="${libraries}/glewlwyd/scheme"
        plugin_module_path="${libraries}/glewlwyd/plugin"
        database={ type="sqlite3" path="${folder}/db" }\n`
      writeFileSync(join(folder, 'settings'), settings)
      const native = readdirSync(libraries).filter((name) => name.includes('-linux-'))
      return Promise.resolve({
        args: ['-c', 'settings'],
        env: { LD_LIBRARY_PATH: native.map((name) => join(libraries, name)).join(':') },
      })
    },
  })

test(
  'glewlwyd signs a member in by their account, but not by an address that it does not vouch for',
  { skip },
  async (t) => {
    const glewlwyd = await startGlewlwyd()
    t.after(() => glewlwyd.stop())
    const api = `http://localhost:${glewlwyd.port}/api`
    const flags = ['-signin', `${api}/oidc`, '-signin-claim', 'username', ...(await clientFlags(t))]
    const club = await openAssociation(t, flags)
    await club.addMembers([
      { name: 'Ada', account: 'ada' },
      { name: 'Bo', email: 'bo@example.org' },
    ])
    async function send(surfer: Surfer, path: string, body: object, method = 'POST'): Promise<void> {
      const { status, text } = await surfer.ask(api + path, {
        method,
        body: JSON.stringify(body),
        headers: { 'content-type': 'application/json' },
      })
      assert.equal(status, 200, `${path}: ${text}`)
    }

    // A new database has this administrator.
    const admin = new Surfer(club)
    await send(admin, '/auth/', { username: 'admin', password: 'password' })
    const key = newSigningKey()
    await send(admin, '/mod/plugin/', {
      module: 'oidc',
      name: 'oidc',
      parameters: {
        iss: `${api}/oidc`,
        'jwt-type': 'rsa',
        'jwt-key-size': '256',
        key: key.export({ type: 'pkcs8', format: 'pem' }),
        cert: createPublicKey(key).export({ type: 'spki', format: 'pem' }),
        'access-token-duration': 600,
        'refresh-token-duration': 600,
        'code-duration': 600,
        'auth-type-code-enabled': true,
        'pkce-allowed': true,
        'jwks-show': true,
        'subject-type': 'public',
        'email-claim': 'mandatory',
        'allowed-scope': ['openid'],
        claims: [{ name: 'username', 'user-property': 'username', type: 'string', mandatory: true }],
      },
    })
    await send(admin, '/client/', {
      client_id: client.id,
      password: client.secret,
      confidential: true,
      enabled: true,
      authorization_type: ['code'],
      token_endpoint_auth_method: ['client_secret_post'],
      redirect_uri: [`${club.origin}/sign-in/return`],
    })
    async function signInAs(username: string) {
      const user = { username, password: 'of-the-test' }
      await send(admin, '/user/', {
        ...user,
        email: `${username}@example.org`,
        scope: ['openid', 'g_profile'],
      })
      const surfer = new Surfer(club)
      await send(surfer, '/auth/', user)
      await send(surfer, `/auth/grant/${client.id}`, { scope: 'openid' }, 'PUT')
      return await surfer.follow(`${(await surfer.ask('/sign-in')).next}&g_continue`)
    }
    assert.equal(headingOf(await signInAs('ada')), 'Ada', JSON.stringify(club.plenum.logs.at(-1)))
    assertRefused(await signInAs('bo'), /No member was found for the account bo@example.org/)

    const check = (...others: string[]) =>
      runPlenum(['check', '-dburl', club.db.url, '-origin', club.origin, ...flags, ...others])
    assert.match((await check()).stdout, /sign-in\/return\npages may connect/)
    assert.match((await check('-signin-client', 'other')).stdout, /cannot be used: .* at its token endpoint/)
  },
)
