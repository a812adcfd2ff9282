import type { JSX } from 'preact'
import { t } from './texts.ts'
import type { MarksProps } from './paper-names.tsx'

/** The paper with yes or no for each name. A second tap takes a mark away, which is an abstention. */
export const EachName = ({ name, answers, marks, onMark }: MarksProps): JSX.Element => (
  <div class="picks">
    {answers.map((answer, index) => (
      <div key={index} class="yes-no" role="group" aria-label={answer}>
        <bdi translate={false}>{answer}</bdi>
        <span>
          {[1, -1].map((mark) => (
            <label key={mark} class="pick">
              <input
                type="checkbox"
                name={`${name}-${index}`}
                checked={marks[index] === mark}
                onChange={() => onMark(marks.with(index, marks[index] === mark ? 0 : mark))}
              />
              {t(mark === 1 ? 'answer.yes' : 'answer.no')}
            </label>
          ))}
        </span>
      </div>
    ))}
  </div>
)
