export * from '../../../../association/list/yaml-parser.ts'
