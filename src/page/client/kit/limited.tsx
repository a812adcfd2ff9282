// Text fields with a limit. They keep what is too long and say so, where `maxlength` would cut "£250,000" to "£25".
import type { ComponentProps, JSX } from 'preact'
import english from '../../../texts/en/length.json' with { type: 'json' }
import { catalogue } from './texts.ts'

export const lengthWords = catalogue(english)

export const fits = (text: string, max: number): boolean => Array.from(text).length <= max

type Limit = { limit: number; value: string; ref?: never }
type Field = HTMLInputElement | HTMLTextAreaElement

const faultOf = ({ value, limit }: Limit): string =>
  fits(value, limit) ? '' : lengthWords('tooLong', { n: Array.from(value).length, max: limit })

/** An invalid field stops its form or its dialog. */
const validity = (
  fault: string,
  takesFocus = false,
): { 'aria-invalid'?: true; ref: (field: Field | null) => void } => ({
  ...(fault !== '' && { 'aria-invalid': true }),
  ref(field) {
    field?.setCustomValidity(fault)
    if (takesFocus) field?.focus()
  },
})

const withFault = (fault: string, field: JSX.Element): JSX.Element => (
  <>
    {field}
    {fault !== '' && (
      <small class="fault" role="alert">
        {fault}
      </small>
    )}
  </>
)

export function LimitedInput({
  limit,
  takesFocus,
  ...props
}: ComponentProps<'input'> & Limit & { takesFocus?: boolean }): JSX.Element {
  const fault = faultOf({ limit, value: props.value })
  return withFault(fault, <input {...props} {...validity(fault, takesFocus)} />)
}

export function LimitedArea({ limit, ...props }: ComponentProps<'textarea'> & Limit): JSX.Element {
  const fault = faultOf({ limit, value: props.value })
  return withFault(fault, <textarea {...props} {...validity(fault)} />)
}
