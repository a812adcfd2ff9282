import { execFile } from 'node:child_process'
import { existsSync } from 'node:fs'
import { mkdtemp, readFile, rm, writeFile } from 'node:fs/promises'
import { tmpdir } from 'node:os'
import { delimiter, join } from 'node:path'
import { pathToFileURL } from 'node:url'
import { promisify } from 'node:util'

export const noWriter =
  !process.env['PATH']?.split(delimiter).some((folder) => existsSync(join(folder, 'soffice'))) &&
  'there is no LibreOffice (package libreoffice-writer-nogui of Debian)'

/** Has LibreOffice save .docx files in another format. */
async function convert(format: string, ending: string, files: Uint8Array[]): Promise<Buffer[]> {
  const folder = await mkdtemp(join(tmpdir(), 'plenum-writer-'))
  try {
    for (const [n, bytes] of files.entries()) await writeFile(join(folder, `${n}.docx`), bytes)
    const profile = `-env:UserInstallation=${pathToFileURL(join(folder, 'profile')).href}`
    const names = files.map((_, n) => `${n}.docx`)
    await promisify(execFile)('soffice', [profile, '--headless', '--convert-to', format, ...names], {
      cwd: folder,
    })
    return await Promise.all(files.map((_, n) => readFile(join(folder, `${n}.${ending}`))))
  } finally {
    await rm(folder, { recursive: true, force: true })
  }
}

/** Opens .docx files in LibreOffice, and returns the text that it finds in each. */
export const readInWriter = async (...files: Uint8Array[]): Promise<string[]> =>
  (await convert('txt:Text (encoded):UTF8', 'txt', files)).map((text) => text.toString().trim())

export const printInWriter = (...files: Uint8Array[]): Promise<Buffer[]> => convert('pdf', 'pdf', files)
