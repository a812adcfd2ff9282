import { test } from 'node:test'
import { openAssociation } from '../../support/association.ts'
import { tryCopiedAddresses } from '../../support/copied-addresses.ts'
import { FirefoxPage, noFirefox } from '../../support/firefox.ts'
import { laptop } from '../../support/in-sight.ts'
import { noWebKit, openWebKit } from '../../support/webkit.ts'

for (const { name, skip, open } of [
  { name: 'WebKit', skip: noWebKit, open: openWebKit },
  { name: 'Firefox', skip: noFirefox, open: () => FirefoxPage.open('about:blank', '') },
])
  test(
    `in ${name}, no address of an evening or a written vote opens in a second browser`,
    { skip },
    async (t) => {
      const club = await openAssociation(t, ['-rate', '0'])
      const [own, other] = [await open(), await open()]
      t.after(() => Promise.all([own.close(), other.close()]))
      await own.resize(laptop)
      await tryCopiedAddresses(club, own, other)
    },
  )
