// What an organiser presses to hold a meeting under their own name.

import type { TestContext } from 'node:test'
import type { Browser, Page } from 'playwright-core'
import { signedMinutes } from './advance.ts'
import type { Association } from './association.ts'
import { confirm } from './desk-page.ts'
import { button, laptop, press } from './in-sight.ts'
import { LongVote } from './long-vote.ts'
import { field, followLink, link, pick, write } from './organise-vote.ts'
import { scrollAndPress } from './preparing.ts'

export async function pressEach(page: Page, ...names: (string | RegExp)[]): Promise<void> {
  for (const name of names) await scrollAndPress(button(page, name))
}

export const unfoldText = (page: Page, summary: string): Promise<void> =>
  scrollAndPress(page.locator('summary', { hasText: summary }))

export const meetingOn = (office: Page): number => Number(/meeting\/(\d+)/.exec(office.url())[1])

/** Calls a meeting of the association's only group, with Ada in the chair, and opens it. */
export async function openTable(t: TestContext, browser: Browser, club: Association, agenda: string[]) {
  const office = await club.visit(t, browser, 'table', { viewport: laptop })
  await write(field(office, 'Date and time'), '2098-11-24T19:00')
  await pick(office.getByRole('combobox', { name: 'Chaired by' }), 'Ada')
  await write(office.getByLabel('Agenda, one item'), agenda.join('\n'))
  await office.getByText(/items? (?:was|were) found/).waitFor()
  await pressEach(office, 'Create the meeting')
  await scrollAndPress(link(office, 'Overview'))
  const page = await followLink(link(office, 'Take the minutes'))
  await button(page, '✓ Ada').waitFor()
  await pressEach(page, 'Open the meeting')
  await confirm(page, 'Open it today')
  await button(page, 'Finish the minutes').waitFor()
  return page
}

export async function unfoldItem(table: Page, title: string): Promise<void> {
  await scrollAndPress(table.getByRole('heading', { name: title }).getByRole('button'))
  await table.locator('textarea:focus').waitFor()
}

/** Presses what stands under "More actions", at the desk or at the table. */
export async function pressRare(page: Page, name: string): Promise<void> {
  const fold = page.locator('details', { hasText: name })
  if ((await fold.getAttribute('open')) === null) await scrollAndPress(fold.locator('summary'))
  await pressEach(page, name)
}

export async function declare(page: Page, outcomes: string[], words?: string): Promise<void> {
  await pressRare(page, 'Declare the outcome')
  for (const outcome of outcomes) await press(field(page.getByRole('dialog'), outcome))
  if (words) await write(page.getByLabel('such as “unanimously”'), words)
  await confirm(page, 'Declare')
}

export async function addCandidate(desk: Page, name: string): Promise<void> {
  await write(field(desk, 'Add candidate'), name)
  await pressEach(desk, name)
  await button(desk, `Remove ${name}`).waitFor()
}

export async function saveEntry(page: Page): Promise<void> {
  await pressEach(page, 'Save')
  await button(page, 'Add a task').waitFor()
}

/** The text of minutes that both verifiers accept. */
export async function verifiedText(club: Association, id: number): Promise<string> {
  const { path } = await club.ok('POST', `/meetings/${id}/pass`)
  const { text } = await signedMinutes(new LongVote(club, id, path))
  return text.replaceAll(/ [-.=]{4,}/g, '')
}
