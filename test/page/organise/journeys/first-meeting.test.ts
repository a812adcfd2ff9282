import assert from 'node:assert/strict'
import { test } from 'node:test'
import type { Locator, Page } from 'playwright-core'
import { ask } from '../../../support/assembly.ts'
import { launchChromium, noChromium, openPage, picture } from '../../../support/browser.ts'
import { dataFolder } from '../../../support/data-folder.ts'
import { castAll, confirm, goOn, v1 } from '../../../support/desk-page.ts'
import { assertInSight, button, laptop, press, smallPhone } from '../../../support/in-sight.ts'
import { account, openMailServer, trustingMail } from '../../../support/mail-server.ts'
import { connect } from '../../../support/meeting-client.ts'
import { followLink, openFullVersion } from '../../../support/organise-vote.ts'
import { radio, scrollAndPress } from '../../../support/preparing.ts'
import { currentRuntime } from '../../../support/server.ts'
import { until } from '../../../support/until.ts'
import { verifyBoth } from '../../../support/verifiers.ts'

const skip = noChromium || (currentRuntime() !== 'node' && 'the pages are the same on both runtimes')

/** 52 members with a vote, of whom the last six have no e-mail, then eight children, and one who has left. */
const members = ['Albrecht', 'Böhm', 'Conrad', 'Dietz', 'Engel', 'Franke', 'Groß']
  .flatMap((last) =>
    ['Anna', 'Bernd', 'Clara', 'Dirk', 'Eva', 'Frank', 'Gisela', 'Heinz', 'Ida'].map((first) => [
      first,
      last,
    ]),
  )
  .slice(0, 61)
  .map(([first, last], n) => [
    ...[n + 1, first, last, n < 52 ? 'Aktiv' : n < 60 ? 'Jugend' : 'Ausgetreten'],
    ...[n >= 46 && n < 52 ? '' : `m${n}@example.org`, `Lindenweg ${n + 1}`, '12345', 'Auheim'],
  ])
const list = [
  'Nr.;Vorname;Nachname;Status;E-Mail;Straße;PLZ;Ort',
  ...members.map((row) => row.join(';')),
].join('\r\n')

const clause =
  '§ 9 lautet künftig: „Der Vorstand besteht aus fünf Mitgliedern und wird für zwei Jahre gewählt.“'
const invitation = `TSV Auheim e. V.

Liebe Mitglieder,

wir laden euch herzlich zur ordentlichen Mitgliederversammlung ein.

Tagesordnung:
1. Bericht des Vorstands
2. Satzungsänderung
   Antrag: ${clause}
3. Verschiedenes

Im Anschluss gibt es Suppe.

Mit sportlichen Grüßen
Anna Albrecht, Vorsitzende`

test(
  'a club gets from an empty folder to an extract of signed minutes, with one command and a browser',
  { skip },
  async (t) => {
    const smtp = await openMailServer(t)
    const plenum = await (await dataFolder(t)).start([], { env: trustingMail })
    const browser = await launchChromium()
    const open = (link: string, viewport): Promise<Page> => {
      const { pathname, hash, origin } = new URL(link)
      assert.equal(`${origin}/`, plenum.url())
      return openPage(t, browser, plenum, pathname + hash, {
        viewport,
        locale: 'de-DE',
        timezoneId: 'Europe/Berlin',
      })
    }
    const printed = () => plenum.stdout.find((line) => line.includes('/organise#'))
    await until('the link is printed', () => printed() !== undefined)
    const page = await open(printed()?.trim() ?? '', laptop).finally(() => t.after(() => browser.close()))

    const effort = { clicks: 0, fields: 0 }
    const click = (control: Locator, how = press): Promise<void> => {
      effort.clicks++
      return how(control)
    }
    const fill = async (on: Page, label: string | RegExp, text: string): Promise<void> => {
      effort.fields++
      await on.getByLabel(label).fill(text)
    }
    const link = (name: string) => page.getByRole('link', { name }).first()
    const newTab = async (opening: Promise<void>): Promise<Page> =>
      (await Promise.all([page.context().waitForEvent('page'), opening]))[0]

    await click(button(page, 'Anmelden'))
    await fill(page, 'Name des Vereins', 'TSV Auheim e. V.')
    await fill(page, 'Ihr eigener Name', 'Bernd Albrecht')
    await click(button(page, 'Weiter: Mitglieder'))
    const [chooser] = await Promise.all([
      page.waitForEvent('filechooser'),
      click(button(page, 'Datei wählen')),
    ])
    await chooser.setFiles({ name: 'Mitglieder.csv', mimeType: 'text/csv', buffer: Buffer.from(list) })
    const meaning = page.getByRole('combobox', { name: 'Bedeutung von „Jugend“' })
    await click(button(page, /^1 Frage/))
    await assertInSight(meaning)
    await click(meaning, async (field) => {
      await field.selectOption('Ohne Stimme')
    })
    await click(button(page, '60 Mitglieder übernehmen'))
    await page.getByRole('button', { name: 'Anna Albrecht' }).waitFor()
    await click(link('Weiter: die Versammlung'))
    await fill(page, 'Titel', 'Mitgliederversammlung 2099')
    await fill(page, 'Datum und Uhrzeit', '2099-03-14T19:00')
    await fill(page, 'Ort (freiwillig)', 'Vereinsheim, Am Anger 1')
    await fill(page, 'Nach Name oder Nummer suchen', 'Anna Alb')
    await click(page.getByRole('checkbox', { name: 'Anna Albrecht' }))
    await click(button(page, 'Versammlung anlegen'))

    await click(link('Versammlung vorbereiten'))
    await click(button(page, 'Regeln prüfen').last())
    await click(radio(page, 'Deutschland'))
    await click(page.getByRole('combobox').first(), async (list) => {
      await list.selectOption('Prozent')
    })
    await fill(page, '% der Mitglieder', '20')
    await click(page.getByLabel('Zulässig', { exact: true }), scrollAndPress)
    await fill(page, 'Ein Mitglied darf halten', '3')
    await click(page.getByText(/^Weitere Regeln/), scrollAndPress)
    await fill(page, 'Einladungsfrist', '14')
    await fill(page, 'Antragsfrist', '7')
    await click(page.getByLabel('Der Anteil gilt von allen Mitgliedern'), scrollAndPress)
    await click(button(page, 'Diese Regeln verwenden'), scrollAndPress)
    await click(button(page, 'Tagesordnung eingeben').last())
    await fill(page, 'Ein TOP je Zeile', invitation)
    await picture(page, 'first-meeting-paste')
    await click(button(page, '3 TOPs hinzufügen'), scrollAndPress)
    await page.getByText('3 TOPs', { exact: true }).first().waitFor()
    await click(link('Weiter: die Einladungen'))

    await page.getByText('Der letzte Tag für den Versand ist der 28. Februar 2099.').waitFor()
    await picture(page, 'first-meeting-invitations')
    await click(button(page, 'E-Mail einrichten'), scrollAndPress)
    await fill(page, 'Ihre E-Mail-Adresse', account.sender)
    await fill(page, /^Passwort/, account.password)
    await fill(page, 'Postausgangsserver', `127.0.0.1:${smtp.settings.port}`)
    // Only a test is in this hurry, and has links that lead to this computer. Neither click is counted.
    await scrollAndPress(page.getByText('Weitere Einstellungen'))
    await page.getByLabel('E-Mails pro Stunde').fill('360000')
    await click(button(page, 'Speichern und Test senden'))
    await click(button(page, '54 Einladungen senden'), scrollAndPress)
    await press(page.getByLabel('Senden, obwohl die Links'))
    await click(button(page, 'Jetzt senden'))
    const mails = (await smtp.has(55)).slice(1)
    t.diagnostic(`up to "invitations sent": ${effort.clicks} clicks and ${effort.fields} fields`)
    assert.ok(effort.clicks <= 25 && effort.fields <= 14)

    const mailOf = (name: string) => mails.find(({ subject }) => subject.includes(name)) ?? assert.fail(name)
    const [adult, child] = [mailOf('Bernd Albrecht').text, mailOf('Anna Groß').text]
    for (const text of [adult, child])
      for (const part of [
        'Liebe Mitglieder,\n\nwir laden euch',
        clause,
        'bis zum 7. März 2099',
        'Grüßen\nAnna Albrecht, Vorsitzende',
      ])
        assert.ok(text.includes(part), `${part}\n${text}`)
    assert.match(adult, /3 Vollmachten.*in Ihrem Namen abstimmen/s)
    assert.match(child, /kein Stimmrecht/)
    assert.doesNotMatch(child, /stimmen|Vollmacht/)
    await page.getByText('54 Einladungen sind versandt.', { exact: true }).waitFor()
    await page.getByLabel('Für wen').selectOption('unmailed')
    const letters = await newTab(scrollAndPress(link('Briefe drucken')))
    await letters.getByText('Lindenweg 52').waitFor()
    assert.equal(await letters.getByRole('heading', { name: 'Vollmacht' }).count(), 6)
    await letters.close()

    const enter = async (name: string, viewport): Promise<Page> => {
      const own = await open(mailOf(name).link, viewport)
      await press(button(own, 'Teilnehmen'))
      return own
    }
    const join = (name: string) =>
      connect(plenum, `${new URL(mailOf(name).link).pathname.replace('/join/', '/ws/meeting/')}/0`, v1)
    const chair = await enter('Anna Albrecht', laptop)
    await press(button(chair, 'Überspringen'))
    await goOn(chair, 'Weiter zur Eröffnung')
    // With the chair and the phone they are twelve, a fifth of all sixty.
    const others = await Promise.all(members.slice(2, 12).map(([, first, last]) => join(`${first} ${last}`)))
    const phone = await enter('Bernd Albrecht', smallPhone)
    const youth = await join('Anna Groß')
    await chair.getByText('12 von 52 anwesend').first().waitFor()
    await goOn(chair, 'Jetzt eröffnen')
    await confirm(chair, 'Heute eröffnen')
    await press(button(chair, /^Ordnungsgemäße Einberufung feststellen/))
    await chair.getByText('Für jedes Mitglied ging eine Einladung hinaus.').waitFor()
    await press(button(chair, 'Ordnungsgemäß einberufen').last())
    await goOn(chair, 'Weiter: Bericht des Vorstands', 'Weiter: Satzungsänderung')
    await goOn(chair, 'Abstimmen lassen', 'Abstimmung starten')
    const { data: poll } = await youth.next('poll', ({ data }) => data !== null, 30_000)
    assert.notEqual(
      await ask(youth, { type: 'vote', question: poll?.question, poll: poll?.id, vote: 0 }),
      'done',
    )
    // Nine to three are exactly three quarters.
    await castAll(others, /./, [0, 0, 0, 0, 0, 0, 0, 1, 1, 1])
    for (const voter of [phone, chair]) {
      await press(radio(voter, 'Ja'))
      await press(button(voter, 'Stimme abgeben: Ja'))
    }
    await goOn(chair, 'Weiter: Verschiedenes', 'Weiter zum Schluss', 'Versammlung beenden')
    await chair.getByText('Prüfcode', { exact: true }).waitFor()

    await page.reload()
    await page.getByText('Link benutzt: 13 von 60.').waitFor()
    await scrollAndPress(link('Übersicht'))
    await scrollAndPress(button(page, 'Protokoll an 54 Mitglieder senden'))
    await press(page.getByLabel('Senden, obwohl die Links'))
    await picture(page, 'first-meeting-minutes-mail')
    await press(button(page, 'Jetzt senden'))
    await page.getByText('Das Protokoll ist an 54 Mitglieder gesendet.').waitFor()
    await picture(page, 'first-meeting-overview')
    const minutes = await followLink(link('Protokoll öffnen'))
    await openFullVersion(minutes)
    await minutes.getByText(/^Vom Server signiert mit dem Schlüssel/).waitFor()
    await picture(minutes, 'first-meeting-minutes')
    const file = await (await minutes.request.get(`${minutes.url()}.json`)).json()
    const { details, entitled, polls } = file.facts
    assert.deepEqual(
      [details.association, entitled, file.facts.links.map(({ action }) => action)],
      ['TSV Auheim e. V.', 52, ['mailServer', 'mailed', 'printed']],
    )
    assert.deepEqual(
      Object.fromEntries(polls[0].votes.map(({ name, answer }) => [name, answer])),
      Object.fromEntries(
        members.slice(0, 12).map(([, first, last], n) => [`${first} ${last}`, n < 9 ? 0 : 1]),
      ),
    )
    assert.equal((await verifyBoth(file, { key: file.signature.key })).status, 0)

    const full = await minutes.locator('body').innerText()
    for (const part of [
      'ordnungsgemäß einberufen',
      'per E-Mail an 54 Mitglieder',
      'per Brief an 6 Mitglieder',
      'Angenommen',
    ])
      assert.ok(full.includes(part), `${part}\n${full}`)

    await scrollAndPress(minutes.getByText('Mehr', { exact: true }))
    await scrollAndPress(minutes.getByRole('link', { name: /^Auszug/ }).first())
    await scrollAndPress(minutes.getByRole('checkbox', { name: 'Satzungsänderung' }))
    await scrollAndPress(button(minutes, 'Auszug anzeigen'))
    await minutes.getByText('Dieser Auszug stimmt mit dem Protokoll überein.').waitFor()
    await picture(minutes, 'first-meeting-extract', true)
    const extract = await minutes.locator('body').innerText()
    for (const part of ['Die Einladung erfolgte am', 'ordnungsgemäß einberufen', `Beschlossen: ${clause}`])
      assert.ok(extract.includes(part), `${part}\n${extract}`)
    assert.doesNotMatch(extract, /Clara Albrecht|nicht beschlussfähig|fehlte/)

    // From the extract to the minutes, and from there to the overview.
    for (let n = 0; n < 2; n++) await followLink(page.getByRole('banner').getByRole('link').first())
    await page.setViewportSize(smallPhone)
    await scrollAndPress(link('Start'))
    await page.getByText('Das neueste Protokoll liegt nur').waitFor()
    await picture(page, 'first-meeting-copy-due')
    await Promise.all([page.waitForEvent('download'), press(button(page, 'Sicherung herunterladen'))])
    await page.getByText('Das neueste Protokoll liegt nur').waitFor({ state: 'detached' })
  },
)
