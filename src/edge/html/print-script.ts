/**
 * The script of a document with the button `#print`, which it shows.
 *
 * The address may hold a key, and browsers print it in their header or footer. The margin boxes of tokens.css prevent that on
 * every page. For browsers that lack them, this hides the address while they print. Some never report the end of a print, so
 * the next press brings the address back too.
 */
export const printScript = `const printButton = document.getElementById('print')
let hiddenAddress = null
function hideAddress() {
  if (location.protocol === 'file:') return
  hiddenAddress ??= location.href
  history.replaceState(null, '', '/')
}
function showAddress() {
  if (hiddenAddress) history.replaceState(null, '', hiddenAddress)
  hiddenAddress = null
}
onbeforeprint = hideAddress
onafterprint = onpointerdown = onkeydown = showAddress
printButton.hidden = false
printButton.onclick = () => {
  hideAddress()
  print()
}`
