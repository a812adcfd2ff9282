import type { JSX } from 'preact'
import { useRef, useState } from 'preact/hooks'
import type { Paper } from '../../../../association/data.ts'
import { addPaper, call, PaperChooser, useWarningWhile } from '../hooks.ts'
import { t } from './texts.ts'

type Stored = Pick<Paper, 'id' | 'name'>

/** The files of a vote's form. Nothing is uploaded or removed before `store`, which can be repeated after a refusal. */
export function useAttachments(papers: readonly Stored[]): {
  list: JSX.Element
  store: (id: number) => Promise<void>
} {
  const [files, set] = useState<readonly (File | Stored)[]>(papers)
  // A draft cannot hold a file.
  useWarningWhile(files.some((one) => one instanceof File))
  const stored = useRef(new Set(papers)).current
  const store = async (id: number): Promise<void> => {
    for (const paper of [...stored].filter((one) => !files.includes(one))) {
      await call('DELETE', `/meetings/${id}/papers/${paper.id}`)
      stored.delete(paper)
    }
    for (const file of files.filter((one) => one instanceof File)) {
      const paper = { ...(await addPaper(id, file)), name: file.name }
      stored.add(paper)
      set((all) => all.map((one) => (one === file ? paper : one)))
    }
  }
  const list = (
    <>
      {files.map((file, n) => (
        <button
          key={n}
          type="button"
          class="file"
          aria-label={t('file.remove', { name: file.name })}
          onClick={() => set(files.filter((one) => one !== file))}
        >
          <bdi>{file.name}</bdi> ×
        </button>
      ))}
      <PaperChooser look="link" label={t('file.attach')} onChoose={(chosen) => set([...files, ...chosen])} />
    </>
  )
  return { list, store }
}
