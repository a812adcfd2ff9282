import type { ComponentChildren, JSX } from 'preact'
import { useRef, useState } from 'preact/hooks'
import { ListError } from '../../../../association/list/remark.ts'
import { checkFileSize, readSheets } from '../../../../association/list/sheets.ts'
import type { Sheet } from '../../../../association/list/types.ts'
import { sheetOfYaml, type YamlParser } from '../../../../association/list/yaml.ts'
import { importPart } from '../../kit/files.ts'
import { t as organiseTexts } from '../texts.ts'
import { Fault, Field } from '../controls.tsx'
import { Encodings } from './encodings.tsx'
import { afterNextFrame } from './reading.ts'
import { explainList, t } from './texts.ts'

type Props = { onRead: (sheets: readonly Sheet[]) => void; children: ComponentChildren }

/** Takes a file, chosen or dropped, or pasted rows. It is read here, and goes nowhere. */
export function Chooser({ onRead, children }: Props): JSX.Element {
  const picker = useRef<HTMLInputElement>(null)
  const [pasted, setPasted] = useState('')
  const [fault, setFault] = useState<string | null>(null)
  const [isReading, setReading] = useState(false)
  const [undecoded, setUndecoded] = useState<Uint8Array | null>(null)
  async function sheetsOf(given: Uint8Array | string, encoding?: string): Promise<Sheet[]> {
    const content = readSheets(given, encoding)
    if (!('yaml' in content)) return content
    const parser = await importPart('yaml', () => setFault(organiseTexts('partMissing')))
    return [sheetOfYaml(content.yaml, parser as YamlParser)]
  }
  const read = (sheets: () => Promise<Sheet[]>): void => {
    setReading(true)
    setFault(null)
    setUndecoded(null)
    void afterNextFrame()
      .then(sheets)
      .then(onRead, (error: unknown) => setFault(explainList(error)))
      .finally(() => setReading(false))
  }
  const open = (file: File | undefined): void =>
    file &&
    read(async () => {
      checkFileSize(file.size)
      const bytes = new Uint8Array(await file.arrayBuffer())
      return await sheetsOf(bytes).catch((error: unknown) => {
        if (error instanceof ListError && error.remark.code === 'unknownEncoding') setUndecoded(bytes)
        throw error
      })
    })
  return (
    <section
      class="stack"
      onDragOver={(event) => event.preventDefault()}
      onDrop={(event) => {
        if (!event.dataTransfer?.files.length) return
        event.preventDefault()
        open(event.dataTransfer.files[0])
      }}
    >
      <h2>{t('importList')}</h2>
      {undecoded ? (
        <>
          <Fault>{fault}</Fault>
          <Encodings bytes={undecoded} onChoose={(encoding) => read(() => sheetsOf(undecoded, encoding))} />
        </>
      ) : (
        <p>{t('chooseHint')}</p>
      )}
      <input
        ref={picker}
        type="file"
        hidden
        onChange={({ currentTarget }) => {
          open(currentTarget.files?.[0])
          // The same file, once corrected, must be read again.
          currentTarget.value = ''
        }}
      />
      <Field label={t('paste')}>
        <textarea
          rows={5}
          value={pasted}
          spellcheck={false}
          onInput={(event) => setPasted(event.currentTarget.value)}
        />
      </Field>
      <div class="foot">
        <Fault>{undecoded ? null : fault}</Fault>
        <button
          type="button"
          class="main"
          aria-disabled={isReading}
          onClick={() => (pasted.trim() === '' ? picker.current?.click() : read(() => sheetsOf(pasted)))}
        >
          {t(isReading ? 'reading' : pasted.trim() === '' ? 'chooseFile' : 'readPasted')}
        </button>
        {children}
      </div>
    </section>
  )
}
