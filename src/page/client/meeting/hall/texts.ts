export { t } from '../../forms/count/texts.ts'
