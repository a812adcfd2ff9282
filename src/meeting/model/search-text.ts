export { plain } from '../../edge/text/search-text.ts'
