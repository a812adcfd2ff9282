// What the page shares with its parts, so that they need not bring it a second time (kit/part.ts).

export { call, explain, Refused, send, useAction, useLoaded } from './api.ts'
export { Asking, Fault, Field, Form, Places } from './controls.tsx'
export { ByMail } from './invitations/by-mail.tsx'
export { Invitations, useList } from './invitations/index.tsx'
export { SendForm } from './invitations/send-button.tsx'
export { WordingForm } from './invitations/wording.tsx'
export { Standing, Visit } from './meeting-parts.tsx'
export { MemberForm } from './members/member-form.tsx'
export { addPaper, PaperChooser, Papers } from './papers.tsx'
export { PeopleField } from './people-field.tsx'
export { goTo } from './section.ts'
export { t as common } from './texts.ts'
export { dayOf, timeOf } from './when.ts'
export { ownZone, ZoneField } from './zone-field.tsx'
// The build gives parts these in place of the modules themselves: see `passedOn` in build/pages.js.
export * from '../kit/linked.tsx'
export * from '../kit/texts.ts'
