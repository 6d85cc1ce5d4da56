package compatibility

import (
	"cmp"
	"fmt"
	"go/token"
	"go/types"
	"regexp"
	"slices"
	"strings"
)

// flatPrefix matches the start of each name in a flattened package. It sorts the name, and makes it exported if users can write it.
var flatPrefix = regexp.MustCompile(`(API|api)\d+:`)

// flatten copies the API of a module into one package, with names such as "API007:pkg/token.Lookup".
//
// apidiff follows aliases only within a package. Across packages it would report a type that moved and left an alias
// as changed, and would not compare that type's fields and methods.
//
// The number is the package's position in order, which must be the same for both sides. apidiff visits names alphabetically
// and pairs a type with the first counterpart that it meets, so a type must come before the packages that use it.
func flatten(m *module, order []string) *types.Package {
	f := flattener{
		order: order, importable: m.importable, pkg: types.NewPackage("api", "api"),
		named: map[*types.Named]*types.Named{}, parameters: map[*types.TypeParam]*types.TypeParam{},
	}
	for _, pkg := range m.importable {
		for _, name := range pkg.Scope().Names() {
			if object := pkg.Scope().Lookup(name); object.Exported() {
				f.pkg.Scope().Insert(f.object(object))
			}
		}
	}
	return f.pkg
}

type flattener struct {
	order      []string
	importable []*types.Package
	pkg        *types.Package
	// named and parameters map each original to its copy.
	named      map[*types.Named]*types.Named
	parameters map[*types.TypeParam]*types.TypeParam
}

func (f flattener) name(object types.Object) string {
	path, prefix := object.Pkg().Path(), "API"
	if !object.Exported() || !slices.Contains(f.importable, object.Pkg()) {
		prefix = "api" // apidiff expects to find each exported type in the package's scope.
	}
	return fmt.Sprintf("%s%03d:%s.%s", prefix, slices.Index(f.order, path)+1, strings.TrimPrefix(path, modulePrefix), object.Name())
}

func isOwn(pkg *types.Package) bool { return pkg != nil && strings.HasPrefix(pkg.Path(), modulePrefix) }

func (f flattener) object(object types.Object) types.Object {
	name, typ := f.name(object), f.typ(object.Type())
	switch object := object.(type) {
	case *types.Const:
		return types.NewConst(token.NoPos, f.pkg, name, typ, object.Val())
	case *types.Func:
		return types.NewFunc(token.NoPos, f.pkg, name, typ.(*types.Signature))
	case *types.TypeName:
		if !object.IsAlias() {
			return typ.(*types.Named).Obj()
		}
		if alias, ok := object.Type().(*types.Alias); ok && alias.TypeParams().Len() > 0 {
			if target, ok := typ.(*types.Named); ok {
				typ = target.Origin() // A generic alias stands for the generic type, not for one instance.
			}
		}
		return types.NewTypeName(token.NoPos, f.pkg, name, typ)
	}
	return types.NewVar(token.NoPos, f.pkg, name, typ)
}

func (f flattener) typ(t types.Type) types.Type {
	switch t := types.Unalias(t).(type) {
	case *types.Pointer:
		return types.NewPointer(f.typ(t.Elem()))
	case *types.Slice:
		return types.NewSlice(f.typ(t.Elem()))
	case *types.Array:
		return types.NewArray(f.typ(t.Elem()), t.Len())
	case *types.Map:
		return types.NewMap(f.typ(t.Key()), f.typ(t.Elem()))
	case *types.Chan:
		return types.NewChan(t.Dir(), f.typ(t.Elem()))
	case *types.Signature:
		return f.signature(nil, nil, t)
	case *types.Struct:
		fields, tags := make([]*types.Var, t.NumFields()), make([]string, t.NumFields())
		for i, field := range slices.Collect(t.Fields()) {
			fields[i], tags[i] = types.NewField(token.NoPos, f.pkg, field.Name(), f.typ(field.Type()), field.Embedded()), t.Tag(i)
		}
		return types.NewStruct(fields, tags)
	case *types.Interface:
		return f.iface(nil, t)
	case *types.Named:
		return f.defined(t)
	case *types.TypeParam:
		return cmp.Or(f.parameters[t], t)
	default: // apidiff compares basic types by kind.
		return t
	}
}

// declare copies a list of type parameters. Call it before copying the types that use them, because apidiff compares them by identity.
func (f flattener) declare(list *types.TypeParamList) []*types.TypeParam {
	var copies []*types.TypeParam
	for p := range list.TypeParams() {
		f.parameters[p] = types.NewTypeParam(types.NewTypeName(token.NoPos, f.pkg, p.Obj().Name(), nil), nil)
		copies = append(copies, f.parameters[p])
	}
	for i, p := range copies {
		p.SetConstraint(f.typ(list.At(i).Constraint()))
	}
	return copies
}

func (f flattener) defined(t *types.Named) types.Type {
	if !isOwn(t.Obj().Pkg()) {
		return t
	}
	if t != t.Origin() {
		var arguments []types.Type
		for argument := range t.TypeArgs().Types() {
			arguments = append(arguments, f.typ(argument))
		}
		instance, _ := types.Instantiate(nil, f.defined(t.Origin()), arguments, false) // Fails only when validating.
		return instance
	}
	if known := f.named[t]; known != nil {
		return known
	}
	flat := types.NewNamed(types.NewTypeName(token.NoPos, f.pkg, f.name(t.Obj()), nil), nil, nil)
	f.named[t] = flat
	flat.SetTypeParams(f.declare(t.TypeParams()))
	if iface, ok := t.Underlying().(*types.Interface); ok {
		flat.SetUnderlying(f.iface(flat, iface))
	} else {
		flat.SetUnderlying(f.typ(t.Underlying()))
	}
	for method := range t.Methods() {
		parameters := f.declare(method.Signature().RecvTypeParams())
		flat.AddMethod(f.method(f.typ(method.Signature().Recv().Type()), parameters, method))
	}
	return flat
}

// iface copies an interface with all its methods, including embedded ones. The receiver is nil for a literal.
func (f flattener) iface(receiver types.Type, t *types.Interface) types.Type {
	if t.NumMethods() == 0 {
		return t
	}
	var methods []*types.Func
	for method := range t.Methods() {
		methods = append(methods, f.method(receiver, nil, method))
	}
	return types.NewInterfaceType(methods, nil).Complete()
}

func (f flattener) method(receiver types.Type, receiverParameters []*types.TypeParam, method *types.Func) *types.Func {
	var variable *types.Var
	if receiver != nil {
		variable = types.NewParam(token.NoPos, f.pkg, "", receiver)
	}
	pkg := f.pkg
	if !method.Exported() && !isOwn(method.Pkg()) {
		pkg = method.Pkg()
	}
	return types.NewFunc(token.NoPos, pkg, method.Name(), f.signature(variable, receiverParameters, method.Signature()))
}

func (f flattener) signature(receiver *types.Var, receiverParameters []*types.TypeParam, t *types.Signature) *types.Signature {
	parameters := f.declare(t.TypeParams())
	tuple := func(t *types.Tuple) *types.Tuple {
		var variables []*types.Var
		for v := range t.Variables() {
			variables = append(variables, types.NewParam(token.NoPos, f.pkg, "", f.typ(v.Type())))
		}
		return types.NewTuple(variables...)
	}
	return types.NewSignatureType(receiver, receiverParameters, parameters, tuple(t.Params()), tuple(t.Results()), t.Variadic())
}
