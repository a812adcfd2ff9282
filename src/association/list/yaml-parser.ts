// What Plenum uses of js-yaml. It is loaded on demand, and the rest of the library stays out of the bundle.
export { EVENT_ID, getScalarValue, parseEvents, YAMLException } from 'js-yaml'
