import { expect, it } from 'vitest'
import { RubyError } from './ruby/ruby-error.ts'
import { type MachineConfig, readVagrantfile } from './vagrantfile.ts'

const read = (source: string): MachineConfig[] => readVagrantfile(source, { NODES: '2' }, () => {})
const configure = (body: string): MachineConfig[] => read(`Vagrant.configure("2") do |config|\n${body}\nend\n`)

function printed(source: string): string {
  const lines: string[] = []
  readVagrantfile(source, { NODES: '2' }, (line) => lines.push(line))
  return lines.join('\n')
}

it.each([
  ['N = 3; puts "a#{N + 1}b#{"#{N * 2}"}"', 'a4b6'],
  ["puts 'a#{1}\\n'", 'a#{1}\\n'],
  ['puts 7 / 2, -7 / 2, -7 % 3, 1 + 2 * 3', '3\n-4\n2\n7'],
  ['(1...3).each { |i| puts "%02d" % i }', '01\n02'],
  ['puts (ENV["NODES"] || 5).to_i + 1 if ENV["X"].nil?', '3'],
  ['puts %w(a b).map { |w| w.upcase }.join("-")', 'A-B'],
  ['{ a: 1, "b" => 2 }.each do |key, value|\n puts "#{key}#{value}"\nend', 'a1\nb2'],
  ['x ||= 1; x += 1; puts x == 2 ? "yes" : "no"', 'yes'],
  ['if 0 then puts "zero is true" elsif 1 then puts "no" end', 'zero is true'],
  ['unless Vagrant.has_plugin?("x")\n puts "none"\nelse\n puts "some"\nend', 'none'],
  ['def twice(n)\n n * 2\nend\nputs twice 4', '8'],
  ['a = 1\nputs <<~TEXT\n  x #{a}\n    y\nTEXT', 'x 1\n  y\n'],
  ["$s = <<-'TEXT'\n#{raw}\n  TEXT\nputs $s", '#{raw}\n'],
  ['=begin\nputs 1\n=end\nputs "1.18.4"[0..3] # comment', '1.18'],
])('evaluates %j as Ruby does', (source, output) => {
  expect(printed(source)).toBe(output)
})

it('builds each machine on the shared settings, whose provisioners run first', () => {
  const machines = configure(`
    config.vm.box = "centos/7"
    (1..2).each do |i|
      config.vm.define "w#{i}", primary: i == 2 do |node|
        node.vm.host_name = "w#{i}-k8s"
        node.vm.network :private_network, :ip => "192.168.1.#{100 + i}"
        node.vm.synced_folder "../data", "/vagrant", disabled: true
        node.vm.provider("libvirt") { |v| v.nested = true }
        node.vm.provider "virtualbox" do |vb|
          vb.cpus = i
          vb.customize ["modifyvm", :id, "--memory", "2560", "--groups", "/lab"]
        end
        node.vm.provision "own", type: "shell", path: "own.sh" do |s|
          s.args = [node.vm.hostname, "two words"]
        end
      end
    end
    config.vm.provision "shell", inline: "true", args: "a b", privileged: false`)
  expect(machines.map(({ name, isPrimary }) => [name, isPrimary])).toEqual([
    ['w1', false],
    ['w2', true],
  ])
  expect(machines[1]).toMatchObject({
    box: 'centos/7',
    address: '192.168.1.102',
    cpus: 2,
    memoryMiB: 2560,
    syncedFolders: new Map(),
    provisioners: [
      { source: { inline: 'true' }, args: 'a b', isPrivileged: false },
      { name: 'own', source: { path: 'own.sh' }, args: "w2-k8s 'two words'", isPrivileged: true },
    ],
  })
})

it.each([
  ['require "yaml"', "2: 'require' is not supported"],
  ['x = <<A\n1\n2\nA\nFile.read("x")', "6: 'File' is not defined in this file"],
  ['x = `uname`', '2: running a command with backquotes is not supported'],
  ['config.vm.provision "ansible"', "2: the provisioner 'ansible' is not supported"],
  ['config.vm.provision "shell", inline: "a", reboot: true', "2: the option 'reboot' of config.vm.provision is not"],
  ['config.vm.define "a" do |a|\n a.vbguest.auto_update = false\nend', '3: config.vbguest is not supported'],
  ['x = "10.0.0." + 1', '2: no implicit conversion of Integer into String'],
  ['if true', "4: syntax error, unexpected 'end of input', expecting 'end'"],
  ['x = "open', '2: unterminated string'],
  ['def f\n f\nend\nf', '3: stack level too deep'],
  ['(1..100000000).each { |i| i }', '2: the limits are 10000 items'],
  ['9999.times { 9999.times { 1 + 1 } }', '2: the limit is 200000 method calls'],
])('rejects %j with its line', (body, message) => {
  let problem = ''
  try {
    configure(body)
  } catch (error) {
    if (!(error instanceof RubyError)) throw error
    problem = `${error.line}: ${error.message}`
  }
  expect(problem.slice(0, message.length)).toBe(message)
})
