import { useLayoutEffect, useState } from 'preact/hooks'
import { proposeStatuses } from '../../../../association/list/choosing.ts'
import { type ColumnReading, listColumns, readColumns } from '../../../../association/list/columns.ts'
import { type List, listMembers, readRows } from '../../../../association/list/list.ts'
import { ListError } from '../../../../association/list/remark.ts'
import { findMarkDoubt } from '../../../../association/list/shares.ts'
import type { ListSetup, Sheet } from '../../../../association/list/types.ts'

export const previewSteps = ['rows', 'columns', 'members', 'comparing'] as const
export type PreviewStep = (typeof previewSteps)[number]

/** A list that cannot be read still has its columns, so that they can be corrected. */
export type Reading = Readonly<{
  of: ListSetup
  columns: readonly ColumnReading[]
  list: List | null
  error: unknown
}>

/** A shorter list is read between two frames. */
const manyRows = 2000

/** A tab in the background draws no frames, so the timer ends the wait there. */
export const afterNextFrame = (): Promise<void> =>
  new Promise((resolve) => {
    requestAnimationFrame(() => setTimeout(resolve))
    setTimeout(resolve, 100)
  })

const looksLikeStatuses = ({ doubt, question }: ColumnReading): boolean =>
  doubt === 'unused' && question?.role === 'status' && question.needsAnswer

type Options = Readonly<{
  sheet: Sheet
  setup: ListSetup
  today: string
  onProposal: (setup: ListSetup) => void
}>

/** Reads the list in steps whenever a choice changes. The former reading stays until the new one is there. */
export function useReading({ sheet, setup, today, onProposal }: Options): {
  reading: Reading | null
  step: PreviewStep
} {
  const [reading, setReading] = useState<Reading | null>(null)
  const [step, setStep] = useState<PreviewStep>('rows')
  useLayoutEffect(() => {
    let isLatest = true
    async function begin(next: PreviewStep): Promise<boolean> {
      setStep(next)
      if (sheet.rows.length > manyRows) await afterNextFrame()
      return isLatest
    }
    async function read(): Promise<void> {
      let columns: ColumnReading[] | undefined
      try {
        if (!(await begin('rows'))) return
        const rows = readRows(sheet, setup, today)
        if (!(await begin('columns'))) return
        columns = readColumns(rows)
        const statuses = columns.filter(looksLikeStatuses)
        if (statuses.length > 0) return onProposal(proposeStatuses(setup, statuses))
        if (!(await begin('members'))) return
        const list = listMembers(rows, columns)
        // A command goes on with the stored mark. A person can say which is right.
        const doubt = findMarkDoubt(list.remarks)
        if (doubt) throw new ListError(doubt.code, doubt.values)
        setReading({ of: setup, columns, list, error: null })
        setStep('comparing')
      } catch (error) {
        columns ??= listColumns(sheet, setup.layout, setup.choices)
        setReading({ of: setup, columns, list: null, error })
      }
    }
    void read()
    return () => void (isLatest = false)
  }, [setup])
  return { reading, step }
}

export const faultCode = (reading: Reading | null): string | null =>
  reading?.error instanceof ListError ? reading.error.remark.code : null
