import assert from 'node:assert/strict'
import { execFile } from 'node:child_process'
import { cp, mkdir, mkdtemp, readFile, rm, symlink, writeFile } from 'node:fs/promises'
import { tmpdir } from 'node:os'
import { join, resolve } from 'node:path'
import { after, suite, test } from 'node:test'
import { promisify } from 'node:util'
import { languageNames } from '../../src/texts/languages.ts'
import { launchChromium, noChromium } from '../support/browser.ts'
import { createDatabase } from '../support/database.ts'
import { button, press } from '../support/in-sight.ts'
import { said, stageAssembly, tab } from '../support/member-page.ts'
import { secretRules } from '../support/secret-vote.ts'
import { startPlenum } from '../support/server.ts'
import { until } from '../support/until.ts'

/** Builds a copy of the source that has one Ukrainian message. That language counts 21 as it counts 1. */
async function buildWithLanguage(folder: string): Promise<string> {
  for (const part of ['src', 'build', 'docs', 'patches', 'package.json', 'package-lock.json', 'LICENSE'])
    await cp(part, join(folder, part), { recursive: true })
  await symlink(resolve('node_modules'), join(folder, 'node_modules'))
  const texts = join(folder, 'src/texts')
  await writeFile(join(texts, 'languages.json'), JSON.stringify({ ...languageNames, uk: 'Українська' }))
  await mkdir(join(texts, 'uk'))
  await writeFile(join(texts, 'uk/vote.json'), JSON.stringify({ 'answer.yes': 'Так' }))
  await promisify(execFile)(process.execPath, ['build/build.js'], { cwd: folder })
  return join(folder, 'dist/plenum.js')
}

suite('a language added by following docs/contributor/translating.md', { skip: noChromium }, async () => {
  const folder = await mkdtemp(join(tmpdir(), 'plenum-language-'))
  const bundle = await buildWithLanguage(folder)
  const db = await createDatabase()
  const plenum = await startPlenum({ database: db.url, bundle, origin: '*' })
  const browser = await launchChromium()
  after(async () => {
    await browser.close()
    await plenum.kill()
    await db.drop()
    await rm(folder, { recursive: true })
  })

  test('a member votes in it, reads correct English for the rest, and needs only the files of the guide', async (t) => {
    const mandates = { ...secretRules.mandates, perHolder: null }
    const { meeting, chairs, enter, proxy } = await stageAssembly(t, { sql: db.sql, plenum, browser }, 22, {
      mandates,
    })
    await chairs({ type: 'open' }, ...Array.from({ length: 20 }, (_, n) => proxy(n + 2, 1)))
    const page = await enter(1, { locale: 'uk-UA' })
    await chairs({ type: 'newpoll', kind: 'motion', question: 'A new boat?', minutes: 5 })
    await press(page.getByRole('radio', { name: 'Так' }))
    await press(button(page, 'Cast 21 votes: Так'))
    await said(page, '21 of 22').waitFor()
    await press(tab(page, 'People'))
    await page.getByRole('searchbox').waitFor()
    // These come with a part that nothing else waits for.
    await until('the last texts are there', () => page.evaluate<boolean>(`'uk/device' in pageTexts`), 30_000)

    const loaded = await page.evaluate<string[]>('Object.keys(pageTexts).sort()')
    const [step] = /Begin with the .*/.exec(await readFile('docs/contributor/translating.md', 'utf8'))
    assert.deepEqual(
      loaded,
      Array.from(step.matchAll(/`(\w+)`/g), ([, name]) => `uk/${name}`),
    )
    const { body } = await plenum.get(`/meeting/${meeting.id}/${meeting.key(1)}`)
    // The script in the head and the page's own each choose the language.
    assert.deepEqual(body.match(/\buk\b.{0,13}/g), ['uk:"Українська"', 'uk:"Українська"'])
  })
})
