// The package has no types. These are for what is used of it.
declare module 'saxen' {
  type Decode = (text: string) => string
  export class Parser {
    on(event: 'openTag', listener: (name: string, attributes: () => Record<string, string>) => void): this
    on(event: 'closeTag' | 'text' | 'cdata', listener: (text: string) => void): this
    write(xml: string): this
    end(): void
  }
  export const decode: Decode
}
