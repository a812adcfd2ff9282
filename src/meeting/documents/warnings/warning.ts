/** `lead` names nobody, and is fit for the public. `detail` says what was done, by whom and to whom, and may be empty. */
export type Warning = Readonly<{ lead: string; detail: string }>
