import { readdirSync, readFileSync, statSync } from 'node:fs'
import { join } from 'node:path'
import { fileURLToPath } from 'node:url'

const source = fileURLToPath(new URL('../src', import.meta.url))

/** An entry of the architecture's map: its paths below src/, and their size in brackets. */
export const mapEntry = /^- ((?:`[^`]+`(?:, )?)+) \(([\d,]+)\)/gm

export const pathsOf = (entry: string): string[] => entry.replaceAll('`', '').split(', ')

/** Counts the lines of TypeScript in files and folders below src/, without tests. */
export function countLines(paths: readonly string[]): number {
  return paths
    .map((path) => join(source, path))
    .flatMap((path) =>
      statSync(path).isDirectory()
        ? readdirSync(path, { recursive: true, encoding: 'utf8' }).map((file) => join(path, file))
        : path,
    )
    .filter((file) => /(?<!\.test)\.tsx?$/.test(file))
    .reduce((lines, file) => lines + readFileSync(file, 'utf8').split('\n').length - 1, 0)
}

/** Returns the architecture with today's sizes. They have two significant digits, so that few changes alter them. */
export function withSizes(architecture: string): string {
  return architecture.replace(mapEntry, (_, entry: string) => {
    const size = countLines(pathsOf(entry)).toLocaleString('en', { maximumSignificantDigits: 2 })
    return `- ${entry} (${size})`
  })
}
