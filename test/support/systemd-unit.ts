/** Returns the lines of a unit's section, with backslash continuations joined. */
export function readSection(unit: string, section: string): [key: string, value: string][] {
  const text = unit.replace(/\\\n\s*/g, '').split(`\n[${section}]\n`)[1]
  if (text === undefined) throw new Error(`there is no section ${section}`)
  return (text.split(/\n\[/)[0] ?? '')
    .split('\n')
    .filter((line) => line !== '' && !line.startsWith('#'))
    .map((line) => [line.slice(0, line.indexOf('=')), line.slice(line.indexOf('=') + 1)])
}

/** The words of a service's command, which must have no quotes. */
export function commandOf(unit: string, key: string): string[] {
  const found = readSection(unit, 'Service').find(([name]) => name === key)
  if (!found || /["']/.test(found[1])) throw new Error(`the unit has no plain ${key}`)
  return found[1].split(/\s+/)
}

/** Translates a [Container] key. A single unknown key makes the generator skip the whole unit. */
export function podmanArguments(key: string, value: string): string[] {
  switch (key) {
    case 'Image':
      return [value]
    case 'ContainerName':
      return [`--name=${value}`]
    case 'PodmanArgs':
      return value.split(' ')
    case 'Volume':
      return [`--volume=${value}`]
    case 'Network':
      return [`--network=${value}`]
    case 'DropCapability':
      return [`--cap-drop=${value}`]
    case 'AddCapability':
      return [`--cap-add=${value}`]
    case 'ReadOnly':
      return value === 'yes' ? ['--read-only'] : []
    case 'RunInit':
      return value === 'yes' ? ['--init'] : []
    default:
      throw new Error(`podman 4.4 knows no ${key}, or this test does not`)
  }
}
