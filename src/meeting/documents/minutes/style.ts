/** What the minutes add to the style of the record's page. */
export const minutesStyle = `
.minutes h2 { margin-top: 2.2rem; }
.minutes h3, .minutes h4 { margin: 1.5rem 0 .3rem; font-size: 1.125rem; font-weight: 650; line-height: 1.35; }
.minutes h3.item { padding-bottom: .2rem; border-bottom: 1px solid var(--edge); }
.minutes .part { margin: .8rem 0 .1rem; font-size: 1em; }
.minutes .number { margin-inline-end: .3em; font-size: inherit; }
.minutes dl { display: block; margin-top: .8rem; padding: .6rem 0; }
.minutes dl div { display: grid; grid-template-columns: 14em 1fr; gap: 1rem; padding: .12em 0; break-inside: avoid; }
.minutes dt { font-size: inherit; line-height: 1.4; }
.minutes h2 + dl { margin-top: 0; border: 0; }
.minutes h2 + p { margin-top: .6rem; }
.minutes p { margin-top: .25em; }
.written { white-space: pre-wrap; }
.written b { color: var(--soft); font-weight: 600; }
del, ins { padding: 0 .15em; border-radius: .2em; }
del { color: var(--danger); }
ins { background: var(--accent-soft); font-weight: 650; }
.terms { color: var(--soft); font-size: .9em; }
.result { font-weight: 650; }
.minutes table { margin: .5rem 0; }
.minutes thead th + th, .minutes td { width: auto; padding-inline-start: 1rem; color: inherit; text-align: start; white-space: normal; }
.minutes thead th, .minutes thead th + th { color: var(--soft); overflow-wrap: normal; }
.minutes tbody th, .minutes td { padding-block: .25em; border-top: 1px solid var(--line); }
.decisions tbody th { white-space: nowrap; }
.decisions span { display: block; }
.decisions span + span { color: var(--soft); font-size: .9em; }
.minutes .decisions p { margin: 0; }
.minutes .decisions td + td { width: 33%; font-weight: 600; }
.minutes .counts { width: auto; min-width: 55%; }
.minutes :is(.counts, .wide) :is(thead th + th, td) { text-align: end; }
.minutes .wide :is(thead th + th, td) { white-space: nowrap; }
.minutes .wide tbody th { min-width: 7rem; }
.wide, .pasted { overflow-x: auto; }
.minutes .pasted table { width: auto; }
.minutes .pasted td { padding-inline: 0 1.2em; overflow-wrap: normal; }
.minutes .pasted .right { text-align: end; }
.minutes .pasted .figure { white-space: nowrap; }
.minutes .next-line { margin-top: 0; }
.beside a { display: inline-block; padding: .4rem 0; }
.beside code { display: block; color: var(--soft); font-size: .8125rem; }
.signatures { display: grid; grid-template-columns: repeat(auto-fill, minmax(15rem, 1fr)); gap: 3.5rem 2rem; margin-top: 3.5rem; }
.minutes .kept:has(> .signatures) + p { margin-top: 1.2rem; }
.signatures li { padding-top: .3rem; border-top: 1px solid currentcolor; color: var(--soft); font-size: .875rem; }
.add { margin-top: 2.2rem; padding: 1rem; border: 1px solid var(--line); border-radius: .75rem; background: var(--card); }
.add label { display: block; font-weight: 600; }
.add :is(textarea, select) { display: block; margin: .4rem 0 .6rem; }
.add details, .add > p { margin-top: 1rem; }
.add summary { width: fit-content; padding: .6rem 0; color: var(--accent); font-weight: 600; cursor: pointer; }
.add details button { margin-top: .6rem; }
.minutes .buttons { display: flex; flex-wrap: wrap; gap: .6rem; margin-top: .8rem; }
.buttons a {
  padding: .55rem 1rem; border: 1px solid var(--edge); border-radius: .6rem; background: var(--card); color: inherit;
  font-weight: 550; text-decoration: none;
}
.sheet label { display: block; margin: 1.2rem 0 .3rem; font-weight: 600; }
.sheet legend { margin-top: .4rem; padding: 0; }
.sheet .tick { display: flex; align-items: center; gap: .7rem; min-height: 2.75rem; margin: 0; font-weight: inherit; }
.sheet .below { margin-inline-start: 2rem; }
.apart { margin-top: .4rem; padding-top: .4rem; border-top: 1px solid var(--line); }
details.add { margin-top: 1rem; padding-block: .2rem; }
details.add button { margin: .8rem 0; }
.person { display: grid; grid-template-columns: repeat(auto-fit, minmax(12rem, 1fr)); gap: .3rem 1rem; margin-top: .9rem; }
.person legend { padding: 0; font-weight: 600; }
.add .person label { font-weight: inherit; }
.minutes-bar {
  position: relative; display: flex; flex-wrap: wrap; align-items: center; justify-content: end; gap: .4rem;
  max-width: 49rem; margin: 0 auto; padding: .5rem clamp(1rem, 4vw, 1.5rem); background: var(--paper);
}
.minutes-bar > p { flex: 1 1 5rem; color: var(--soft); line-height: 1.2; }
.minutes-bar > a, .minutes-bar summary {
  display: flex; align-items: center; min-height: 2.75rem; padding: .4rem 1rem; border: 1px solid var(--edge); border-radius: .6rem;
  background: var(--card); color: inherit; font-weight: 550; text-decoration: none; cursor: pointer;
}
.minutes-bar > a.main { border-color: var(--accent); background: var(--accent); color: var(--card); }
.minutes-bar details div {
  position: absolute; inset-inline-end: 1rem; top: 100%; z-index: 1; display: grid; padding: .3rem 1rem;
  border: 1px solid var(--line); border-radius: .6rem; background: var(--card); box-shadow: var(--shadow);
}
@media screen { .minutes-bar ~ main { padding-top: .4rem; } }
.caution { padding: .45em .75em; border: 1px solid currentcolor; break-inside: avoid; break-before: avoid; }
.minutes .caution, .outcome { margin-top: .5em; }
.outcome { padding-inline-start: .75em; border-inline-start: 3px solid var(--accent); }
.outcome.lost { border-color: var(--edge); }
.minutes .outcome p { margin: 0; white-space: pre-wrap; }
.letterhead { display: flex; align-items: center; gap: .6em; padding-bottom: .4em; border-bottom: 2px solid var(--accent); color: var(--accent); font-weight: 700; }
.letterhead img { max-width: 9em; max-height: 2.4em; }
.minutes.short h1 { margin-top: .7em; font-size: 1.6rem; }
.minutes.short h2.item { margin: 1.3em 0 0; font-size: 1.125rem; }
.minutes.short .part { margin-top: 1em; }
.short .terms { font-size: inherit; font-weight: 400; }
.short .written b { color: inherit; font-weight: 700; }
.minutes.short .buttons { gap: 0 1.2rem; margin: -1rem 0 .6rem; font-size: .9375rem; }
.short .buttons a { padding: .5rem 0; border: 0; background: none; color: var(--accent); text-decoration: underline; }
.closing { color: var(--soft); }
.minutes.short .closing { margin-top: 1.4em; }
.short .kept:has(> .signatures) + .terms { font-size: .8em; }
.minutes.short p:not(.letterhead, .closing, .buttons, .caution, .outcome p, .next-line, .foot p, .add p) { margin-top: .4em; }
.short .signatures li { color: inherit; }
.short .pasted td { padding-block: 0; border: 0; }
.short nav { margin-top: 1.5rem; }
.foot { margin-top: 1.5rem; color: var(--soft); font-size: .8125rem; }
.minutes .foot p { margin: 0; }
@media screen { .minutes:not(.short) .foot { display: none; } }
@media screen and (max-width: 34rem) {
  .minutes dl div { grid-template-columns: 7em 1fr; gap: .7rem; font-size: .9375rem; }
  .decisions thead { position: absolute; clip-path: inset(50%); }
  .decisions tr { display: grid; padding: .4em 0; border-top: 1px solid var(--line); }
  .minutes .decisions tbody :is(th, td) { width: auto; padding: 0; border: 0; }
  .decisions span { display: inline; margin-inline-end: .4em; }
}
/*
 * The foot of the sheet has the page number. Older Chromium would print the address there, and with it the key; it
 * learnt this selector together with margin boxes, which take the place of its own footer.
 */
@supports selector(::details-content) {
  @page { margin-bottom: 12mm; @bottom-center { content: counter(page) ' / ' counter(pages); font: 8pt system-ui, sans-serif; } }
  @media print { :root { --below-foot: 0mm; } }
}
@media print {
  .add, .beside, .minutes-bar, .minutes .buttons { display: none; }
  body { padding-bottom: calc(var(--below-foot, 10mm) + 15mm); }
  .foot { position: fixed; inset: auto 20mm var(--below-foot, 10mm); font-size: 7.5pt; }
  .foot p { overflow: hidden; text-overflow: ellipsis; white-space: nowrap; }
  .member-top:has(~ .short) { display: none; }
  .minutes.short { font-size: 10.5pt; line-height: 1.38; }
  .minutes.short h1 { font-size: 16pt; }
  .minutes.short h2.item { margin-top: 1em; font-size: 11.5pt; }
  .minutes.short .terms { break-after: auto; }
  .outcome { orphans: 3; widows: 3; }
  :not(.outcome) + .outcome, .outcome .terms, .short .signatures, .minutes.short :has(+ .signatures) { break-before: avoid; }
  .kept, .signatures { break-inside: avoid; }
  .minutes { font-size: 9.5pt; line-height: 1.3; }
  .minutes h1 { margin-top: 8pt; font-size: 17pt; }
  .minutes h2 { margin-top: 12pt; font-size: 13pt; }
  .minutes h3.item { margin: 8pt 0 2pt; padding-bottom: 1pt; font-size: 10.5pt; }
  .minutes .part { margin: 5pt 0 0; break-after: avoid; }
  .minutes :is(dt, dd, th, td) { line-height: 1.3; }
  .minutes dl { margin-top: 6pt; padding: 4pt 0; }
  .minutes dl div { grid-template-columns: 15.5em 1fr; gap: 6pt; padding: .06em 0; }
  .minutes thead th { font-size: 8.5pt; }
  /* The numbers of a vote stand beside its terms. */
  .minutes :is(section, .kept) > * { clear: both; }
  .minutes .terms:has(+ .counts) { float: left; width: 50%; }
  .minutes .terms:has(+ .counts) + .counts { float: right; clear: none; width: 48%; min-width: 0; margin: 2pt 0; font-size: 8.5pt; }
  .minutes .counts :is(th, td) { padding-block: .08em; }
  .minutes .counts :is(thead th + th, td) { padding-inline-start: 5pt; }
  .minutes .counts thead th { font-size: 7.5pt; }
  .minutes .terms + .counts + .result { clear: left; }
  .minutes .decisions td { padding-inline-start: 8pt; }
  .pasted { overflow: visible; }
  .minutes .pasted td { max-width: 22em; padding-inline-end: .9em; overflow-wrap: break-word; }
  ${[4, 5, 6, 7, 8, 9].map((tenths) => `.tenths-${tenths} { font-size: ${tenths}pt; }`).join('\n  ')}
  .minutes section { display: flow-root; }
  .signatures { grid-template-columns: repeat(3, 1fr); gap: 34pt 16pt; margin-top: 34pt; }
  .signatures li { font-size: 8.5pt; }
  .minutes tr, .minutes .counts, #rules, #signatures { break-inside: avoid; }
  .terms { break-after: avoid; }
  .result { break-before: avoid; }
  #annex-1 { break-before: page; }
}
`
