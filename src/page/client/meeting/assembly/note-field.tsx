import type { JSX } from 'preact'

type NoteFieldProps = { id: string; label: string; value: string; onWrite: (value: string) => void }

/** A field for the chair's reason, which goes on the record. */
export const NoteField = ({ id, label, value, onWrite }: NoteFieldProps): JSX.Element => (
  <div class="field">
    <label for={id}>{label}</label>
    <input
      id={id}
      value={value}
      maxLength={500}
      autocomplete="off"
      onInput={({ currentTarget }) => onWrite(currentTarget.value)}
    />
  </div>
)
