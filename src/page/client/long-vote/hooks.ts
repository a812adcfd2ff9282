// The build gives parts each module that is exported whole here, in place of a copy of their own.
export * from '../kit/request.ts'
export * from '../kit/texts.ts'
