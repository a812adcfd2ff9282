/** A look-up that has found nothing: #N/A, as spreadsheets write it in several languages. */
export const isNotAvailable = (cell: string): boolean => /^#(?:N\/[ABD]|NV|N\.D\.|SAKNAS!|I\/T)$/i.test(cell)

/** A spreadsheet's error in any language, such as #REF!, #¡VALOR! or Err:502, or the #### of a narrow column. */
export const isError = (cell: string): boolean =>
  /^#[¡¿]?\p{Lu}[\p{Lu}/0_. ]{1,20}[!?]$|^Err:\d{3}$|^#{4,}$/u.test(cell) || isNotAvailable(cell)
