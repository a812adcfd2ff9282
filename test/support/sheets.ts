import { spawnSync } from 'node:child_process'

export const noPdfText =
  spawnSync('pdftotext', ['-v']).error !== undefined &&
  'there is no pdftotext (package poppler-utils of Debian)'

/** The text of each sheet, on one line. */
export const sheetsOf = (pdf: Buffer): string[] =>
  spawnSync('pdftotext', ['-raw', '-', '-'], { input: pdf, encoding: 'utf8' })
    .stdout.split('\f')
    .slice(0, -1)
    .map((sheet) => sheet.replaceAll(/\s+/g, ' ').trim())
