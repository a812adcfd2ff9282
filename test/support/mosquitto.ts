import { execFileSync } from 'node:child_process'
import { writeFile } from 'node:fs/promises'
import { userInfo } from 'node:os'
import { join } from 'node:path'
import { hasProgram, type SecureBroker, startSecureBroker } from './broker.ts'

export const hasMosquitto = hasProgram('mosquitto') && hasProgram('mosquitto_passwd')

/** Mosquitto with a user `plenum` whose password is `secret word`. `acl` restricts its topics. */
export function startMosquitto({ settings = [] as string[], acl = '' } = {}): Promise<SecureBroker> {
  return startSecureBroker('mosquitto', async ({ folder, port, tlsPort, cert, key }) => {
    const [file, passwords] = [join(folder, 'mosquitto.conf'), join(folder, 'passwords')]
    execFileSync('mosquitto_passwd', ['-b', '-c', passwords, 'plenum', 'secret word'], { stdio: 'pipe' })
    const lines = [
      `listener ${port} 127.0.0.1`,
      `listener ${tlsPort} 127.0.0.1`,
      `certfile ${cert}`,
      `keyfile ${key}`,
      'allow_anonymous false',
      `password_file ${passwords}`,
      `user ${userInfo().username}`,
      ...settings,
      ...(acl === '' ? [] : [`acl_file ${join(folder, 'acl')}`]),
    ]
    await writeFile(join(folder, 'acl'), `user plenum\n${acl}\n`)
    await writeFile(file, lines.join('\n'))
    return { args: ['-c', file] }
  })
}
