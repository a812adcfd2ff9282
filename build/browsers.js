/** The oldest browsers in which a member can do everything, by their names in browser-compat-data. */
export const oldestBrowsers = {
  safari_ios: '15.4',
  safari: '15.4',
  chrome_android: '99',
  chrome: '99',
  webview_android: '99',
  samsunginternet_android: '18',
  firefox_android: '115',
  firefox: '115',
}

const { safari_ios, safari, chrome, samsunginternet_android, firefox } = oldestBrowsers

/** For esbuild, which lowers syntax and nothing else: test/page/served/compat.test.ts checks the rest. */
export const target = [`ios${safari_ios}`, `safari${safari}`, `chrome${chrome}`, `firefox${firefox}`]

/** For people, in any language. */
export const oldestInWords = `iOS ${safari_ios}+, Chrome ${chrome}+, Samsung Internet ${samsunginternet_android}+, Firefox ${firefox}+`
