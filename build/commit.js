import { execFileSync } from 'node:child_process'
import { existsSync } from 'node:fs'

/**
 * The commit that is being built, with `-modified` if tracked files differ from it; '' if nothing tells.
 * PLENUM_COMMIT names it for a copy of the source that is neither a checkout nor made by `git archive`.
 */
export function findCommit() {
  const given = process.env.PLENUM_COMMIT
  if (given && !/^[\da-f]{7,64}(-modified)?$/.test(given))
    throw new Error('PLENUM_COMMIT takes the hash of a commit')
  if (given) return given.replace(/(?<=^.{12})[\da-f]+/, '')
  // `git archive` fills this in (.gitattributes).
  const archived = '$Format:%H$'
  if (!archived.startsWith('$')) return archived.slice(0, 12)
  // Without this, git would answer for a repository further up.
  if (!existsSync('.git')) return ''
  const git = (...args) => execFileSync('git', args, { encoding: 'utf8', stdio: 'pipe' })
  try {
    const changes = git('--no-optional-locks', 'status', '--porcelain', '--untracked-files=no')
    return git('rev-parse', 'HEAD').slice(0, 12) + (changes ? '-modified' : '')
  } catch {
    return ''
  }
}
