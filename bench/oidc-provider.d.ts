// The package has no types. These cover what test/support/providers.ts uses.
declare module 'oidc-provider' {
  import type { IncomingMessage, ServerResponse } from 'node:http'

  export default class Provider {
    constructor(issuer: string, settings: object)
    Grant: new (of: object) => { addOIDCScope(scope: string): void; save(): Promise<string> }
    use(step: (context: { body?: { id_token?: string } }, next: () => Promise<void>) => Promise<void>): void
    callback(): (request: IncomingMessage, response: ServerResponse) => Promise<void>
    interactionFinished(request: IncomingMessage, response: ServerResponse, result: object): Promise<void>
  }
}
