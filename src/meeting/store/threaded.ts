import type { ISql } from 'postgres'
import { type Database, threadedWithRetry } from '../../db/threads/threaded.ts'
import { readSigner, type Signer } from '../minutes/sign.ts'

export type Signing<Sql extends ISql> = Database<Sql> & Readonly<{ signer: Signer | null }>

/** Reading a key costs more than many a job. */
let lastSigner: Signer | null = null

function signerOf(privateKey: string | undefined): Signer | null {
  if (privateKey === undefined) return null
  if (lastSigner?.exportPrivateKey() !== privateKey) lastSigner = readSigner(privateKey)
  return lastSigner
}

/** Like `threadedWithRetry`, for work that may sign minutes. */
export function threadedWithSigner<Sql extends ISql, Args extends unknown[], Result>(
  name: string,
  work: (signing: Signing<Sql>, meeting: number, ...args: Args) => Promise<Result>,
): typeof work {
  const job = threadedWithRetry(
    name,
    (database: Database<Sql>, meeting, privateKey: string | undefined, ...args: Args) =>
      work({ ...database, signer: signerOf(privateKey) }, meeting, ...args),
  )
  return ({ sql, retry, signer }, meeting, ...args) =>
    job({ sql, retry }, meeting, signer?.exportPrivateKey(), ...args)
}
