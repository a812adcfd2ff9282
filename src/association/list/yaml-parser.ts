// What Plenum uses of js-yaml. It is loaded on demand.
export { EVENT_ID, getScalarValue, parseEvents, YAMLException } from 'js-yaml'
