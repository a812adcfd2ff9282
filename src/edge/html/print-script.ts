/** The script of a document with the button `#print`, which it shows. */
export const printScript = `const printButton = document.getElementById('print')
printButton.hidden = false
printButton.onclick = () => print()`
