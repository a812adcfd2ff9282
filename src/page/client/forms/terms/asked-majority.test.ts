import { amendment, inAssembly, motion, stateOf } from '../../../../../test/support/page-state.ts'
import { testRows } from '../../../../../test/support/rows.ts'
import { presets } from '../../../../meeting/assembly/presets.ts'
import {
  answerIn,
  awaitsAnswer,
  isLeftToChair,
  majorityOptions,
  preparedMajority,
  withAnswer,
} from './asked-majority.ts'

const { de, sv, us, pgeu, 'fr-copro': owners } = presets
const onlyOrdinary = { ...sv, majorities: { ordinary: sv.majorities.ordinary } }
const unnamed = { base: 'cast', need: [4, 5], atLeast: true, tie: 'fails' }
const put = { kind: 'motion', purpose: 'motion', item: 1, majority: null }
const needing = (majority) => ({ draft: { majority } })
const under = (rules, item = {}, assembly = {}) =>
  stateOf([motion(item), amendment(2, 'Pay 110 in May')], inAssembly({ rules, ...assembly }))

testRows(
  'the options are the rules’ majorities for motions, and a prepared one without a name',
  (rules, item) => majorityOptions(under(rules, item), put),
  [
    [de, {}, ['ordinary', 'statutes', 'purpose', 'dissolution']],
    [sv, {}, ['ordinary', 'statutes']],
    [owners, {}, ['ordinary', 'article25', 'article26']],
    [sv, needing(sv.majorities.statutes), ['ordinary', 'statutes']],
    [sv, needing(unnamed), ['ordinary', 'statutes', unnamed]],
    [onlyOrdinary, {}, []],
    [onlyOrdinary, needing(unnamed), ['ordinary', unnamed]],
  ],
)

testRows(
  'a count that resolves words waits for the answer, even if a majority was prepared',
  (terms) => awaitsAnswer(under(sv), { ...put, ...terms }),
  [
    [{}, true],
    [{ majority: 'statutes' }, true],
    [{ purpose: 'clause' }, true],
    [{ purpose: 'side', item: 2 }, true],
    [{ kind: 'choice', purpose: 'choice' }, true],
    [{ majority: 'ordinary', isMajorityChosen: false }, true],
    [{ majority: 'ordinary', isMajorityChosen: true }, false],
    [{ manner: 'assent' }, false],
    [{ purpose: 'amendment', item: 2 }, false],
    [{ purpose: undefined, item: 2 }, false],
    [{ bloc: ['Bo', 'Cy'] }, false],
    [{ kind: 'choice' }, false],
    [{ kind: 'election' }, false],
    [{ kind: 'plain' }, false],
  ],
)

const holding = (present: string) => ({ shares: { entitled: '100', present, represented: '0' } })

testRows(
  'what nobody opposes waits only if the answer could matter',
  (rules, assembly) => awaitsAnswer(under(rules, {}, assembly), put, 'unopposed'),
  [
    [sv, {}, false],
    [sv, { advanceVoters: 1 }, true],
    [onlyOrdinary, { advanceVoters: 1 }, false],
    [de, {}, false],
    [us, { present: 4 }, false],
    [pgeu, { present: 4 }, false],
    [owners, holding('66'), true],
    [owners, holding('67'), false],
  ],
)

testRows(
  'only a special majority that somebody chose is prepared',
  (item, terms) => preparedMajority(under(sv, item), { ...put, ...terms }),
  [
    [{ title: 'Change of the statutes' }, {}, null],
    [needing('ordinary'), {}, null],
    [needing(sv.majorities.ordinary), {}, null],
    [needing('statutes'), {}, 'statutes'],
    [needing('statutes'), { item: 9, items: [1] }, 'statutes'],
    [needing('statutes'), { purpose: 'side' }, null],
  ],
)

testRows(
  'a majority is left to the chair if there are several, and none was chosen',
  (rules, item) => isLeftToChair(under(rules, item), motion(item)),
  [
    [sv, { title: 'Change of the statutes' }, true],
    [sv, needing('ordinary'), false],
    [onlyOrdinary, {}, false],
  ],
)

testRows(
  'the flag says whether a person answered, and only such an answer is preselected again',
  (terms, answer) => {
    const sent = withAnswer(under(sv), { ...put, ...terms }, answer)
    return [sent.majority, sent.isMajorityChosen, answerIn(sent)]
  },
  [
    [{}, 'statutes', ['statutes', true, 'statutes']],
    [{ majority: 'statutes' }, 'ordinary', ['ordinary', true, 'ordinary']],
    [{}, undefined, ['ordinary', false, undefined]],
    [{ majority: 'statutes' }, undefined, ['statutes', false, undefined]],
    [{ kind: 'choice' }, 'statutes', [null, false, undefined]],
    [{ kind: 'election', isMajorityChosen: true }, 'statutes', [null, undefined, undefined]],
  ],
)
